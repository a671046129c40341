<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0"
         xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>io.jofka</groupId><artifactId>jofka</artifactId><version>0.1.0-SNAPSHOT</version><relativePath>../../pom.xml</relativePath>
  </parent>
  <artifactId>jofka-spring-boot-starter</artifactId>
  <name>Jofka starter for Spring Boot</name>
  <description>A client, producers, listeners and workers as beans of Spring Boot, with health, metrics and a node for tests.</description>
  <properties>
    <!-- Spring Boot's BOM is not imported, since Maven would download its imports even to build only the node -->
    <version.spring-boot>4.2.1</version.spring-boot>
    <version.spring>7.1.1</version.spring>
  </properties>
  <dependencies>
    <dependency><groupId>io.jofka</groupId><artifactId>jofka-sdk</artifactId></dependency>
    <dependency><groupId>org.jspecify</groupId><artifactId>jspecify</artifactId></dependency>
    <dependency><groupId>org.springframework.boot</groupId><artifactId>spring-boot-starter-jackson</artifactId><version>${version.spring-boot}</version></dependency>
    <dependency><groupId>org.springframework.boot</groupId><artifactId>spring-boot-health</artifactId><version>${version.spring-boot}</version><optional>true</optional></dependency>
    <dependency><groupId>io.micrometer</groupId><artifactId>micrometer-core</artifactId><version>${version.micrometer}</version><optional>true</optional></dependency>
    <!-- for @EmbeddedJofka; the application's tests bring these -->
    <dependency><groupId>org.springframework</groupId><artifactId>spring-test</artifactId><version>${version.spring}</version><optional>true</optional></dependency>
    <dependency><groupId>io.jofka</groupId><artifactId>jofka-test</artifactId><optional>true</optional></dependency>
    <dependency><groupId>org.junit.jupiter</groupId><artifactId>junit-jupiter</artifactId><scope>test</scope></dependency>
    <dependency><groupId>org.hamcrest</groupId><artifactId>hamcrest</artifactId><scope>test</scope></dependency>
  </dependencies>
  <build>
    <plugins>
      <plugin>
        <artifactId>maven-compiler-plugin</artifactId>
        <configuration>
          <annotationProcessorPaths combine.children="append">
            <path><groupId>org.springframework.boot</groupId><artifactId>spring-boot-configuration-processor</artifactId><version>${version.spring-boot}</version></path>
          </annotationProcessorPaths>
        </configuration>
      </plugin>
      <plugin>
        <artifactId>maven-jar-plugin</artifactId>
        <configuration>
          <archive><manifestEntries><Automatic-Module-Name>io.jofka.spring</Automatic-Module-Name></manifestEntries></archive>
        </configuration>
      </plugin>
    </plugins>
  </build>
</project>
