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

  <artifactId>cornerstone-api-check</artifactId>
  <name>Cornerstone API check</name>
  <description>Tests that the API, flags, commands, routes and metrics keep all that the baseline has.</description>

  <properties>
    <test.forks>1</test.forks>
    <jar.skipIfEmpty>true</jar.skipIfEmpty>
    <maven.install.skip>true</maven.install.skip>
    <maven.deploy.skip>true</maven.deploy.skip>
  </properties>

  <dependencies>
    <dependency>
      <groupId>io.cornerstone</groupId>
      <artifactId>cornerstone-client-core</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>io.cornerstone</groupId>
      <artifactId>cornerstone-client-recipes</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>io.cornerstone</groupId>
      <artifactId>cornerstone-server-embedded</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>io.cornerstone</groupId>
      <artifactId>cornerstone-client-testkit</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>io.cornerstone</groupId>
      <artifactId>cornerstone-cli</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>io.cornerstone</groupId>
      <artifactId>cornerstone-spring-boot-starter</artifactId>
      <version>${project.version}</version>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>io.cornerstone</groupId>
      <artifactId>cornerstone-client-kotlin</artifactId>
      <version>${project.version}</version>
      <scope>test</scope>
    </dependency>
    <!-- Optional for the starter, but part of its signatures. -->
    <dependency>
      <groupId>net.javacrumbs.shedlock</groupId>
      <artifactId>shedlock-core</artifactId>
      <version>${shedlock.version}</version>
      <scope>test</scope>
    </dependency>
    <!-- Optional for the client, but part of the signatures of its adapters. -->
    <dependency>
      <groupId>io.github.resilience4j</groupId>
      <artifactId>resilience4j-retry</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>io.micrometer</groupId>
      <artifactId>micrometer-core</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>com.fasterxml.jackson.core</groupId>
      <artifactId>jackson-databind</artifactId>
      <version>${jackson2.version}</version>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>tools.jackson.core</groupId>
      <artifactId>jackson-databind</artifactId>
      <version>${jackson3.version}</version>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>io.opentelemetry</groupId>
      <artifactId>opentelemetry-api</artifactId>
      <scope>test</scope>
    </dependency>
  </dependencies>
</project>
