<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0"
         xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>io.jofka</groupId><artifactId>jofka</artifactId><version>0.1.0-SNAPSHOT</version><relativePath>../../pom.xml</relativePath>
  </parent>
  <artifactId>jofka-examples</artifactId>
  <name>Jofka SDK examples</name>
  <description>Small programs with the SDK, to copy from.</description>
  <dependencies>
    <dependency><groupId>io.jofka</groupId><artifactId>jofka-sdk</artifactId></dependency>
    <dependency><groupId>io.jofka</groupId><artifactId>jofka-streams</artifactId></dependency>
    <dependency><groupId>org.jspecify</groupId><artifactId>jspecify</artifactId></dependency>
  </dependencies>
  <profiles>
    <profile>
      <!-- also formats the applications, which are no modules of this build -->
      <id>format</id>
      <activation><jdk>[25,)</jdk></activation>
      <build>
        <plugins>
          <plugin>
            <groupId>com.diffplug.spotless</groupId>
            <artifactId>spotless-maven-plugin</artifactId>
            <configuration>
              <java><includes combine.children="append"><include>*/src/*/java/**/*.java</include></includes></java>
            </configuration>
          </plugin>
        </plugins>
      </build>
    </profile>
  </profiles>
</project>
