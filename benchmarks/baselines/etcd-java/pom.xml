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

  <artifactId>cornerstone-benchmarks-etcd-java</artifactId>
  <name>Cornerstone benchmark of etcd-java</name>
  <description>etcd-java under the load of the comparison.</description>

  <properties>
    <peer>etcd-java</peer>
    <!-- What etcd-java asks for, not what we manage. -->
    <grpc.version>1.59.0</grpc.version>
    <protobuf.version>3.25.0</protobuf.version>
  </properties>

  <dependencies>
    <dependency>
      <groupId>com.ibm.etcd</groupId>
      <artifactId>etcd-java</artifactId>
      <version>0.0.24</version>
    </dependency>
  </dependencies>
</project>
