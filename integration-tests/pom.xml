<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0"
         xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>io.cornerstone</groupId>
    <artifactId>cornerstone-parent</artifactId>
    <version>0.14.0-SNAPSHOT</version>
  </parent>

  <artifactId>cornerstone-integration-tests</artifactId>
  <name>Cornerstone integration tests</name>
  <description>Tests of client, server and program together, on clusters of the test kit; not published.</description>

  <properties>
    <errorprone.futures>OFF</errorprone.futures>
    <maven.install.skip>true</maven.install.skip>
    <maven.deploy.skip>true</maven.deploy.skip>
    <reactive-streams.version>1.0.4</reactive-streams.version>
  </properties>

  <build>
    <pluginManagement>
      <plugins>
        <plugin>
          <groupId>org.apache.maven.plugins</groupId>
          <artifactId>maven-surefire-plugin</artifactId>
          <configuration>
            <!-- Surefire adds this engine because the TCK brings TestNG. No test is written for it. -->
            <excludeJUnit5Engines>
              <engine>testng</engine>
            </excludeJUnit5Engines>
          </configuration>
        </plugin>
        <plugin>
          <groupId>org.apache.maven.plugins</groupId>
          <artifactId>maven-failsafe-plugin</artifactId>
          <configuration>
            <excludeJUnit5Engines>
              <engine>testng</engine>
            </excludeJUnit5Engines>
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
        <dependency>
          <groupId>io.cornerstone</groupId>
          <artifactId>cornerstone-client-testkit</artifactId>
          <scope>test</scope>
        </dependency>
        <dependency>
          <groupId>io.cornerstone</groupId>
          <artifactId>cornerstone-client-recipes</artifactId>
          <scope>test</scope>
        </dependency>
        <dependency>
          <groupId>io.cornerstone</groupId>
          <artifactId>cornerstone-client-core</artifactId>
          <version>${project.version}</version>
          <type>test-jar</type>
          <scope>test</scope>
        </dependency>
        <dependency>
          <groupId>io.cornerstone</groupId>
          <artifactId>cornerstone-client-testkit</artifactId>
          <version>${project.version}</version>
          <type>test-jar</type>
          <scope>test</scope>
        </dependency>
        <dependency>
          <groupId>org.testcontainers</groupId>
          <artifactId>testcontainers</artifactId>
          <scope>test</scope>
        </dependency>
        <!-- It gives the meters the names that the alerting rules use. -->
        <dependency>
          <groupId>io.micrometer</groupId>
          <artifactId>micrometer-registry-prometheus</artifactId>
          <version>${micrometer.version}</version>
          <scope>test</scope>
        </dependency>
        <!-- The rules for publishers. JUnit runs them; of TestNG they need only the assertions. -->
        <dependency>
          <groupId>org.reactivestreams</groupId>
          <artifactId>reactive-streams-tck-flow</artifactId>
          <version>${reactive-streams.version}</version>
          <scope>test</scope>
          <exclusions>
            <exclusion>
              <groupId>org.reactivestreams</groupId>
              <artifactId>reactive-streams-examples</artifactId>
            </exclusion>
            <exclusion>
              <groupId>com.beust</groupId>
              <artifactId>jcommander</artifactId>
            </exclusion>
            <exclusion>
              <groupId>com.google.inject</groupId>
              <artifactId>guice</artifactId>
            </exclusion>
            <exclusion>
              <groupId>junit</groupId>
              <artifactId>junit</artifactId>
            </exclusion>
            <exclusion>
              <groupId>org.apache.ant</groupId>
              <artifactId>ant</artifactId>
            </exclusion>
            <exclusion>
              <groupId>org.yaml</groupId>
              <artifactId>snakeyaml</artifactId>
            </exclusion>
          </exclusions>
        </dependency>
        <!-- Tests run its commands, and start its executable jar. -->
        <dependency>
          <groupId>io.cornerstone</groupId>
          <artifactId>cornerstone-cli</artifactId>
          <scope>test</scope>
        </dependency>
      </dependencies>
    </profile>
  </profiles>
</project>
