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

  <artifactId>cornerstone-benchmarks-hazelcast</artifactId>
  <name>Cornerstone benchmark of Hazelcast</name>
  <description>The last Hazelcast whose free edition has the CP subsystem.</description>

  <properties>
    <peer>hazelcast</peer>
  </properties>

  <dependencies>
    <dependency>
      <groupId>com.hazelcast</groupId>
      <artifactId>hazelcast</artifactId>
      <!-- Later versions have the CP subsystem only in the paid edition, so a reader could not repeat the comparison. -->
      <version>5.4.0</version>
    </dependency>
  </dependencies>
</project>
