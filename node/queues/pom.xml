<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0"
         xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent><groupId>io.jofka</groupId><artifactId>jofka-node-parent</artifactId><version>0.1.0-SNAPSHOT</version><relativePath>../parent</relativePath></parent>
  <artifactId>jofka-node-queues</artifactId>
  <name>Jofka node: queues</name>
  <description>Queues (share groups) for REST workers, Kafka clients and webhooks.</description>
  <dependencies>
    <dependency><groupId>com.google.guava</groupId><artifactId>guava</artifactId></dependency>
    <dependency><groupId>io.jofka</groupId><artifactId>jofka-node-groups</artifactId><version>${project.version}</version></dependency>
    <dependency><groupId>io.jofka</groupId><artifactId>jofka-node-links</artifactId><version>${project.version}</version></dependency>
    <dependency><groupId>com.cronutils</groupId><artifactId>cron-utils</artifactId></dependency>
    <dependency><groupId>org.apache.httpcomponents.client5</groupId><artifactId>httpclient5</artifactId></dependency>
    <dependency><groupId>org.apache.httpcomponents.core5</groupId><artifactId>httpcore5</artifactId></dependency>
  </dependencies>
  <profiles>
    <profile>
      <id>fixtures</id>
      <activation><property><name>!maven.test.skip</name></property></activation>
      <dependencies>
        <dependency><groupId>io.jofka</groupId><artifactId>jofka-node-storage</artifactId><version>${project.version}</version><type>test-jar</type><scope>test</scope></dependency>
        <dependency><groupId>io.jofka</groupId><artifactId>jofka-node-tls</artifactId><version>${project.version}</version><type>test-jar</type><scope>test</scope></dependency>
        <dependency><groupId>io.jofka</groupId><artifactId>jofka-node-cluster</artifactId><version>${project.version}</version><type>test-jar</type><scope>test</scope></dependency>
        <dependency><groupId>io.jofka</groupId><artifactId>jofka-node-broker</artifactId><version>${project.version}</version><type>test-jar</type><scope>test</scope></dependency>
        <dependency><groupId>io.jofka</groupId><artifactId>jofka-node-server</artifactId><version>${project.version}</version><type>test-jar</type><scope>test</scope></dependency>
        <dependency><groupId>io.jofka</groupId><artifactId>jofka-node-records</artifactId><version>${project.version}</version><type>test-jar</type><scope>test</scope></dependency>
      </dependencies>
    </profile>
  </profiles>
</project>
