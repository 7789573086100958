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

  <artifactId>cornerstone-client-testkit</artifactId>
  <name>Cornerstone testkit</name>
  <description>JUnit support that starts a real cluster in-process.</description>

  <properties>
    <errorprone.futures>OFF</errorprone.futures>
  </properties>

  <dependencies>
    <!-- Named here, and grpc-core first, for the reasons in the POM of client-core. -->
    <dependency>
      <groupId>io.grpc</groupId>
      <artifactId>grpc-core</artifactId>
    </dependency>
    <dependency>
      <groupId>io.grpc</groupId>
      <artifactId>grpc-util</artifactId>
    </dependency>
    <dependency>
      <groupId>io.grpc</groupId>
      <artifactId>grpc-protobuf</artifactId>
    </dependency>
    <dependency>
      <groupId>io.grpc</groupId>
      <artifactId>grpc-stub</artifactId>
    </dependency>
    <dependency>
      <groupId>com.google.protobuf</groupId>
      <artifactId>protobuf-java</artifactId>
    </dependency>
    <dependency>
      <groupId>io.cornerstone</groupId>
      <artifactId>cornerstone-client-core</artifactId>
    </dependency>
    <dependency>
      <groupId>io.cornerstone</groupId>
      <artifactId>cornerstone-server-embedded</artifactId>
    </dependency>
    <dependency>
      <groupId>io.cornerstone</groupId>
      <artifactId>cornerstone-testkit-junit</artifactId>
      <version>${project.version}</version>
      <type>pom</type>
    </dependency>
    <!-- For clusters in containers. Comes with Testcontainers, which the user adds. -->
    <dependency>
      <groupId>com.github.docker-java</groupId>
      <artifactId>docker-java-api</artifactId>
      <optional>true</optional>
    </dependency>
  </dependencies>

  <build>
    <plugins>
      <plugin>
        <!-- The simulated environment of members, a source folder that the tests of the server compile too. -->
        <groupId>org.codehaus.mojo</groupId>
        <artifactId>build-helper-maven-plugin</artifactId>
        <executions>
          <execution>
            <id>simulation</id>
            <goals>
              <goal>add-source</goal>
            </goals>
            <configuration>
              <sources>
                <source>src/simulation/java</source>
              </sources>
            </configuration>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>

  <profiles>
    <profile>
      <id>release</id>
      <build>
        <plugins>
          <plugin>
            <groupId>org.apache.maven.plugins</groupId>
            <artifactId>maven-javadoc-plugin</artifactId>
            <configuration>
              <!-- The packages that the module exports to all. -->
              <sourceFileIncludes>
                <sourceFileInclude>io/cornerstone/testkit/cluster/*.java</sourceFileInclude>
                <sourceFileInclude>io/cornerstone/testkit/fault/*.java</sourceFileInclude>
                <sourceFileInclude>io/cornerstone/testkit/history/*.java</sourceFileInclude>
                <sourceFileInclude>io/cornerstone/testkit/history/client/*.java</sourceFileInclude>
                <sourceFileInclude>io/cornerstone/testkit/junit/*.java</sourceFileInclude>
                <sourceFileInclude>io/cornerstone/testkit/namespace/*.java</sourceFileInclude>
                <sourceFileInclude>io/cornerstone/testkit/nemesis/*.java</sourceFileInclude>
                <sourceFileInclude>io/cornerstone/testkit/simulation/*.java</sourceFileInclude>
              </sourceFileIncludes>
            </configuration>
          </plugin>
        </plugins>
      </build>
    </profile>
    <profile>
      <id>tests</id>
      <activation>
        <property>
          <name>!quickstart</name>
        </property>
      </activation>
      <properties>
        <jimfs.version>1.3.2</jimfs.version>
      </properties>
      <dependencies>
        <dependency>
          <groupId>io.cornerstone</groupId>
          <artifactId>cornerstone-client-core</artifactId>
          <version>${project.version}</version>
          <type>test-jar</type>
          <scope>test</scope>
        </dependency>
        <dependency>
          <groupId>org.testcontainers</groupId>
          <artifactId>testcontainers</artifactId>
          <scope>test</scope>
        </dependency>
        <!-- A file system with the names and attributes of Windows. -->
        <dependency>
          <groupId>com.google.jimfs</groupId>
          <artifactId>jimfs</artifactId>
          <version>${jimfs.version}</version>
          <scope>test</scope>
          <exclusions>
            <!-- The tests run with the Guava of the client, as applications do. -->
            <exclusion>
              <groupId>com.google.guava</groupId>
              <artifactId>guava</artifactId>
            </exclusion>
          </exclusions>
        </dependency>
      </dependencies>
      <build>
        <plugins>
          <plugin>
            <!-- The integration tests choose their backends and ports as the tests here do. -->
            <groupId>org.apache.maven.plugins</groupId>
            <artifactId>maven-jar-plugin</artifactId>
            <executions>
              <execution>
                <id>tests</id>
                <goals>
                  <goal>test-jar</goal>
                </goals>
              </execution>
            </executions>
          </plugin>
          <plugin>
            <!-- The program is built after this module; integration-tests/junit5 and the long run test on it. -->
            <groupId>org.apache.maven.plugins</groupId>
            <artifactId>maven-failsafe-plugin</artifactId>
            <configuration>
              <systemPropertyVariables>
                <cornerstone.backends>jvm,etcd,container</cornerstone.backends>
              </systemPropertyVariables>
            </configuration>
          </plugin>
        </plugins>
      </build>
    </profile>
  </profiles>
</project>
