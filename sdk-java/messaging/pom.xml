<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0"
         xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>io.jofka</groupId><artifactId>jofka</artifactId><version>0.1.0-SNAPSHOT</version><relativePath>../../pom.xml</relativePath>
  </parent>
  <artifactId>jofka-messaging</artifactId>
  <name>Jofka connector for Reactive Messaging</name>
  <description>Connects the channels of MicroProfile Reactive Messaging 3.0 to topics.</description>
  <dependencies>
    <dependency><groupId>io.jofka</groupId><artifactId>jofka-sdk</artifactId></dependency>
    <dependency><groupId>org.jspecify</groupId><artifactId>jspecify</artifactId></dependency>
    <!-- before the API, of which SmallRye needs its own, extended copy -->
    <dependency><groupId>io.smallrye.reactive</groupId><artifactId>smallrye-reactive-messaging-api</artifactId><version>${version.smallrye-messaging}</version><scope>test</scope></dependency>
    <dependency><groupId>io.smallrye.reactive</groupId><artifactId>smallrye-reactive-messaging-provider</artifactId><version>${version.smallrye-messaging}</version><scope>test</scope></dependency>
    <dependency><groupId>io.smallrye.reactive</groupId><artifactId>mutiny-reactive-streams-operators</artifactId><version>${version.mutiny}</version><scope>test</scope></dependency>
    <!-- the application's container brings these -->
    <dependency><groupId>org.eclipse.microprofile.reactive.messaging</groupId><artifactId>microprofile-reactive-messaging-api</artifactId><scope>provided</scope></dependency>
    <dependency><groupId>org.eclipse.microprofile.reactive-streams-operators</groupId><artifactId>microprofile-reactive-streams-operators-api</artifactId><scope>provided</scope></dependency>
    <dependency><groupId>org.eclipse.microprofile.config</groupId><artifactId>microprofile-config-api</artifactId><scope>provided</scope></dependency>
    <dependency><groupId>jakarta.enterprise</groupId><artifactId>jakarta.enterprise.cdi-api</artifactId><scope>provided</scope></dependency>
    <dependency><groupId>io.helidon.microprofile.cdi</groupId><artifactId>helidon-microprofile-cdi</artifactId><scope>test</scope></dependency>
    <dependency><groupId>io.helidon.microprofile.config</groupId><artifactId>helidon-microprofile-config</artifactId><scope>test</scope></dependency>
    <dependency><groupId>org.eclipse</groupId><artifactId>yasson</artifactId><scope>test</scope></dependency>
    <dependency><groupId>io.jofka</groupId><artifactId>jofka-test</artifactId><scope>test</scope></dependency>
    <dependency><groupId>org.junit.jupiter</groupId><artifactId>junit-jupiter</artifactId><scope>test</scope></dependency>
    <dependency><groupId>org.hamcrest</groupId><artifactId>hamcrest</artifactId><scope>test</scope></dependency>
  </dependencies>
  <build>
    <plugins>
      <plugin>
        <artifactId>maven-jar-plugin</artifactId>
        <configuration>
          <archive><manifestEntries><Automatic-Module-Name>io.jofka.messaging</Automatic-Module-Name></manifestEntries></archive>
        </configuration>
      </plugin>
    </plugins>
  </build>
</project>
