<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0"
         xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>io.cornerstone</groupId>
    <artifactId>cornerstone-benchmarks-baselines</artifactId>
    <version>0.14.0-SNAPSHOT</version>
  </parent>

  <artifactId>cornerstone-benchmarks-adapters</artifactId>
  <name>Cornerstone benchmark of Spring and Kotlin</name>
  <description>Our Spring annotations and Kotlin calls under the load of the comparison.</description>

  <properties>
    <peer>adapters</peer>
  </properties>

  <dependencies>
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
</project>
