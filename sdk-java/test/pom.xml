<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0"
         xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>io.jofka</groupId><artifactId>jofka</artifactId><version>0.1.0-SNAPSHOT</version><relativePath>../../pom.xml</relativePath>
  </parent>
  <artifactId>jofka-test</artifactId>
  <name>Jofka for Java tests</name>
  <description>Nodes and clusters that run inside the JVM of a test, and an extension for JUnit 5.</description>
  <dependencies>
    <dependency><groupId>io.jofka</groupId><artifactId>jofka-sdk</artifactId></dependency>
    <dependency><groupId>org.jspecify</groupId><artifactId>jspecify</artifactId></dependency>
    <!-- the application's own version of JUnit applies -->
    <dependency><groupId>org.junit.jupiter</groupId><artifactId>junit-jupiter-api</artifactId><scope>provided</scope></dependency>
    <!-- only so that the node is built first -->
    <dependency>
      <groupId>io.jofka</groupId><artifactId>jofka-node</artifactId><version>${project.version}</version><type>pom</type><scope>test</scope>
      <exclusions><exclusion><groupId>*</groupId><artifactId>*</artifactId></exclusion></exclusions>
    </dependency>
    <dependency><groupId>org.junit.jupiter</groupId><artifactId>junit-jupiter</artifactId><scope>test</scope></dependency>
    <dependency><groupId>org.junit.platform</groupId><artifactId>junit-platform-launcher</artifactId><scope>test</scope></dependency>
    <dependency><groupId>org.hamcrest</groupId><artifactId>hamcrest</artifactId><scope>test</scope></dependency>
    <dependency><groupId>org.apache.kafka</groupId><artifactId>kafka-clients</artifactId><scope>test</scope></dependency>
    <dependency><groupId>org.slf4j</groupId><artifactId>slf4j-nop</artifactId><version>${version.slf4j}</version><scope>test</scope></dependency>
  </dependencies>
  <build>
    <resources>
      <!-- the node, as jars inside the jar: see NodeJars -->
      <resource>
        <directory>${project.basedir}/../../node/target</directory>
        <targetPath>META-INF/jofka-node</targetPath>
        <includes><include>jofka-node.jar</include><include>libs/*.jar</include></includes>
        <!-- the MicroProfile container, and Helidon's own configuration of java.util.logging -->
        <excludes>
          <exclude>libs/helidon-microprofile-cdi-*</exclude>
          <exclude>libs/helidon-microprofile-config-*</exclude>
          <exclude>libs/helidon-microprofile-core-*</exclude>
          <exclude>libs/helidon-microprofile-openapi-*</exclude>
          <exclude>libs/helidon-microprofile-server-*</exclude>
          <exclude>libs/helidon-microprofile-service-*</exclude>
          <exclude>libs/helidon-config-mp-*</exclude>
          <exclude>libs/helidon-config-yaml-*</exclude>
          <exclude>libs/helidon-config-encryption-*</exclude>
          <exclude>libs/helidon-openapi-*</exclude>
          <exclude>libs/helidon-logging-jul-*</exclude>
          <exclude>libs/jersey-cdi1x-*</exclude>
          <exclude>libs/jersey-weld2-*</exclude>
          <exclude>libs/weld-*</exclude>
          <exclude>libs/smallrye-*</exclude>
        </excludes>
      </resource>
      <resource>
        <directory>${project.basedir}/../../deploy/release</directory>
        <targetPath>META-INF/jofka-node</targetPath>
        <includes><include>NOTICE</include></includes>
      </resource>
    </resources>
    <plugins>
      <plugin>
        <artifactId>maven-jar-plugin</artifactId>
        <configuration>
          <archive>
            <!-- nearly all of it is compressed already -->
            <compress>false</compress>
            <manifestEntries><Automatic-Module-Name>io.jofka.testing</Automatic-Module-Name></manifestEntries>
          </archive>
        </configuration>
      </plugin>
      <plugin>
        <artifactId>maven-source-plugin</artifactId>
        <configuration><excludeResources>true</excludeResources></configuration>
      </plugin>
    </plugins>
  </build>
</project>
