<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0"
         xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent><groupId>io.jofka</groupId><artifactId>jofka-node-parent</artifactId><version>0.1.0-SNAPSHOT</version><relativePath>../parent</relativePath></parent>
  <artifactId>jofka-node-backup</artifactId>
  <name>Jofka node: backup</name>
  <description>Backups in an object store or a folder, and restores from them.</description>
  <dependencies>
    <dependency><groupId>com.google.guava</groupId><artifactId>guava</artifactId></dependency>
    <dependency><groupId>io.jofka</groupId><artifactId>jofka-node-queues</artifactId><version>${project.version}</version></dependency>
    <dependency><groupId>io.jofka</groupId><artifactId>jofka-node-registry</artifactId><version>${project.version}</version></dependency>
    <dependency><groupId>io.jofka</groupId><artifactId>jofka-node-transactions</artifactId><version>${project.version}</version></dependency>
    <dependency><groupId>io.jofka</groupId><artifactId>jofka-node-tier</artifactId><version>${project.version}</version></dependency>
  </dependencies>
  <build>
    <plugins>
      <plugin>
        <groupId>io.github.ascopes</groupId><artifactId>protobuf-maven-plugin</artifactId>
        <configuration><importPaths><importPath>${project.basedir}/../tier/src/main/protobuf</importPath></importPaths></configuration>
      </plugin>
    </plugins>
  </build>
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
        <dependency><groupId>io.jofka</groupId><artifactId>jofka-node-tier</artifactId><version>${project.version}</version><type>test-jar</type><scope>test</scope></dependency>
      </dependencies>
    </profile>
  </profiles>
</project>
