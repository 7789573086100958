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

  <!-- Maven takes the version of the nearest dependency, and the first one of equally near ones. This POM puts the kit's JUnit one level
       below the user's. JUnit's own aggregate cannot: its engine may not fit the user's API, and excluding it takes it from Spring Boot too. -->
  <artifactId>cornerstone-testkit-junit</artifactId>
  <packaging>pom</packaging>
  <name>Cornerstone testkit's JUnit</name>
  <description>Brings JUnit's API to users of the test kit who have not chosen a version.</description>

  <dependencies>
    <dependency>
      <groupId>org.junit.jupiter</groupId>
      <artifactId>junit-jupiter-api</artifactId>
    </dependency>
  </dependencies>
</project>
