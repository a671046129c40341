<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0"
         xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <groupId>example</groupId><artifactId>jofka-examples</artifactId><version>1</version>
  <description>
    Small programs with the SDK, as a project of their own. After ./jofka install, build and run one in this directory:
      mvn compile dependency:copy-dependencies
      java -cp 'target/classes:target/dependency/*' io.jofka.examples.SendOrders
  </description>
  <properties>
    <maven.compiler.release>25</maven.compiler.release>
    <project.build.sourceEncoding>UTF-8</project.build.sourceEncoding>
    <jofka.version>0.1.0-SNAPSHOT</jofka.version>
  </properties>
  <dependencies>
    <dependency><groupId>io.jofka</groupId><artifactId>jofka-streams</artifactId><version>${jofka.version}</version></dependency>
  </dependencies>
  <build>
    <plugins>
      <plugin><artifactId>maven-resources-plugin</artifactId><version>3.5.0</version></plugin>
      <plugin><artifactId>maven-compiler-plugin</artifactId><version>3.16.0</version></plugin>
      <plugin><artifactId>maven-dependency-plugin</artifactId><version>3.11.0</version></plugin>
    </plugins>
  </build>
</project>
