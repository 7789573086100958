<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0"
         xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>

  <!-- No parent: whoever imports this gets the versions of Cornerstone's modules, and no others. -->
  <groupId>io.cornerstone</groupId>
  <artifactId>cornerstone-bom</artifactId>
  <version>0.14.0-SNAPSHOT</version>
  <packaging>pom</packaging>
  <name>Cornerstone BOM</name>
  <description>The versions of all published modules, to be imported by an application.</description>
  <licenses>
    <license>
      <name>Apache-2.0</name>
      <url>https://www.apache.org/licenses/LICENSE-2.0</url>
    </license>
  </licenses>

  <dependencyManagement>
    <dependencies>
      <dependency>
        <groupId>io.cornerstone</groupId>
        <artifactId>cornerstone-client-core</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>io.cornerstone</groupId>
        <artifactId>cornerstone-client-recipes</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>io.cornerstone</groupId>
        <artifactId>cornerstone-client-testkit</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>io.cornerstone</groupId>
        <artifactId>cornerstone-testkit-standalone</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>io.cornerstone</groupId>
        <artifactId>cornerstone-server-embedded</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>io.cornerstone</groupId>
        <artifactId>cornerstone-cli</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>io.cornerstone</groupId>
        <artifactId>cornerstone-spring-boot-starter</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>io.cornerstone</groupId>
        <artifactId>cornerstone-client-kotlin</artifactId>
        <version>${project.version}</version>
      </dependency>
    </dependencies>
  </dependencyManagement>
</project>
