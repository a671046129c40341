<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0"
         xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent><groupId>io.jofka</groupId><artifactId>jofka</artifactId><version>0.1.0-SNAPSHOT</version><relativePath>../..</relativePath></parent>
  <artifactId>jofka-typescript</artifactId>
  <packaging>pom</packaging>
  <name>Jofka TypeScript client</name>
  <description>Installs the tools of the npm package and runs its tests, if the machine has npm. Not published.</description>
  <build>
    <plugins>
      <plugin>
        <artifactId>maven-antrun-plugin</artifactId>
        <executions>
          <execution>
            <id>install-tools</id>
            <phase>generate-test-resources</phase>
            <goals><goal>run</goal></goals>
            <configuration>
              <skip>${maven.test.skip}</skip>
              <target>
                <exec executable="${npm}" dir="${basedir}" failonerror="true" failifexecutionfails="false">
                  <arg line="install --no-save --prefer-offline --loglevel=error"/>
                </exec>
              </target>
            </configuration>
          </execution>
          <execution><id>npm-test</id><phase>test</phase></execution>
        </executions>
      </plugin>
    </plugins>
  </build>
</project>
