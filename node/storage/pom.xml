<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0"
         xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent><groupId>io.jofka</groupId><artifactId>jofka-node-parent</artifactId><version>0.1.0-SNAPSHOT</version><relativePath>../parent</relativePath></parent>
  <artifactId>jofka-node-storage</artifactId>
  <name>Jofka node: storage</name>
  <description>Logs on disk, snapshots in H2, and the ports for time, disks and the network.</description>
  <dependencies>
    <dependency><groupId>io.jofka</groupId><artifactId>jofka-api</artifactId></dependency>
    <dependency><groupId>io.micrometer</groupId><artifactId>micrometer-registry-prometheus</artifactId></dependency>
    <dependency><groupId>io.prometheus</groupId><artifactId>prometheus-metrics-exposition-textformats</artifactId><scope>runtime</scope></dependency>
    <dependency><groupId>com.google.protobuf</groupId><artifactId>protobuf-java</artifactId></dependency>
    <dependency><groupId>com.h2database</groupId><artifactId>h2</artifactId></dependency>
  </dependencies>
</project>
