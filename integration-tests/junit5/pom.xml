<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0"
         xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>io.cornerstone</groupId>
    <artifactId>cornerstone-parent</artifactId>
    <version>0.14.0-SNAPSHOT</version>
    <relativePath>../../pom.xml</relativePath>
  </parent>

  <artifactId>cornerstone-client-testkit-junit5</artifactId>
  <name>Cornerstone testkit on JUnit 5</name>
  <description>Runs the tests of @WithCluster on the oldest JUnit that it supports, and those of the backends on the program.</description>

  <properties>
    <junit.version>5.10.5</junit.version>
    <!-- The testkit is built with a newer JUnit, and checks these sources itself. -->
    <enforcer.skip>true</enforcer.skip>
    <spotless.check.skip>true</spotless.check.skip>
    <checkstyle.skip>true</checkstyle.skip>
    <maven.install.skip>true</maven.install.skip>
    <maven.deploy.skip>true</maven.deploy.skip>
    <test.forks>1</test.forks>
  </properties>

  <dependencies>
    <dependency>
      <groupId>io.cornerstone</groupId>
      <artifactId>cornerstone-client-testkit</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>org.junit.platform</groupId>
      <artifactId>junit-platform-launcher</artifactId>
      <scope>test</scope>
    </dependency>
  </dependencies>

  <build>
    <testSourceDirectory>../../client-testkit/src/test/java</testSourceDirectory>
    <plugins>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-compiler-plugin</artifactId>
        <configuration>
          <testIncludes>
            <testInclude>**/testkit/junit/*.java</testInclude>
            <testInclude>**/testkit/cluster/TlsClusterIT.java</testInclude>
          </testIncludes>
          <testExcludes>
            <!-- Parameterized classes need JUnit 5.13. -->
            <testExclude>**/ParameterizedClassIT.java</testExclude>
          </testExcludes>
        </configuration>
      </plugin>
    </plugins>
    <pluginManagement>
      <plugins>
        <plugin>
          <groupId>org.apache.maven.plugins</groupId>
          <artifactId>maven-failsafe-plugin</artifactId>
          <configuration>
            <systemPropertyVariables>
              <cornerstone.backends>process</cornerstone.backends>
            </systemPropertyVariables>
          </configuration>
        </plugin>
      </plugins>
    </pluginManagement>
  </build>

  <profiles>
    <profile>
      <id>tests</id>
      <activation>
        <property>
          <name>!quickstart</name>
        </property>
      </activation>
      <dependencies>
        <!-- Tests start the executable jar, so it is built first. Nothing of it gets on the class path. -->
        <dependency>
          <groupId>io.cornerstone</groupId>
          <artifactId>cornerstone-cli</artifactId>
          <version>${project.version}</version>
          <type>pom</type>
          <scope>test</scope>
          <exclusions>
            <exclusion>
              <groupId>*</groupId>
              <artifactId>*</artifactId>
            </exclusion>
          </exclusions>
        </dependency>
      </dependencies>
    </profile>
  </profiles>
</project>
