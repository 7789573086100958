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

  <artifactId>cornerstone-benchmarks-jetcd</artifactId>
  <name>Cornerstone benchmark of jetcd</name>
  <description>jetcd under the load of the comparison.</description>

  <properties>
    <errorprone.futures>OFF</errorprone.futures>
    <peer>jetcd</peer>
    <!-- What jetcd asks for, not what we manage; of gRPC it names 1.82.0, which has no BOM. -->
    <grpc.version>1.82.2</grpc.version>
    <protobuf.version>3.25.8</protobuf.version>
  </properties>

  <dependencies>
    <dependency>
      <groupId>io.etcd</groupId>
      <artifactId>jetcd-core</artifactId>
      <version>0.8.7</version>
    </dependency>
  </dependencies>
</project>
