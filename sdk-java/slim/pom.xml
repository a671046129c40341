<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0"
         xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>io.jofka</groupId><artifactId>jofka</artifactId><version>0.1.0-SNAPSHOT</version><relativePath>../../pom.xml</relativePath>
  </parent>
  <artifactId>jofka-sdk-slim</artifactId>
  <name>Jofka SDK for Java, slim</name>
  <description>The SDK for the class path, with lz4, zstd and snappy as optional dependencies. Has no classes of its own.</description>
  <dependencies>
    <dependency>
      <groupId>io.jofka</groupId><artifactId>jofka-sdk</artifactId>
      <exclusions>
        <exclusion><groupId>at.yawk.lz4</groupId><artifactId>lz4-java</artifactId></exclusion>
        <exclusion><groupId>com.github.luben</groupId><artifactId>zstd-jni</artifactId></exclusion>
        <exclusion><groupId>org.xerial.snappy</groupId><artifactId>snappy-java</artifactId></exclusion>
      </exclusions>
    </dependency>
    <dependency><groupId>at.yawk.lz4</groupId><artifactId>lz4-java</artifactId><optional>true</optional></dependency>
    <dependency><groupId>com.github.luben</groupId><artifactId>zstd-jni</artifactId><optional>true</optional></dependency>
    <dependency><groupId>org.xerial.snappy</groupId><artifactId>snappy-java</artifactId><optional>true</optional></dependency>
  </dependencies>
</project>
