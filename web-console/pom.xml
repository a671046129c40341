<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0"
         xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent><groupId>io.jofka</groupId><artifactId>jofka</artifactId><version>0.1.0-SNAPSHOT</version></parent>
  <artifactId>jofka-web-console</artifactId>
  <name>Jofka web console</name>
  <description>The console as files below console/, built with the npm of the machine; without one the node says so.</description>
  <properties>
    <!-- true: no npm is a failure, as in CI -->
    <console.required>false</console.required>
  </properties>
  <build>
    <resources>
      <resource>
        <directory>${project.build.directory}/console</directory>
        <targetPath>console</targetPath>
        <excludes><exclude>.built</exclude></excludes>
      </resource>
    </resources>
    <plugins>
      <plugin>
        <artifactId>maven-antrun-plugin</artifactId>
        <executions>
          <execution>
            <id>build</id>
            <phase>generate-resources</phase>
            <goals><goal>run</goal></goals>
            <configuration>
              <skip>${console.skip}</skip>
              <target xmlns:if="ant:if" xmlns:unless="ant:unless">
                <property environment="env"/>
                <available property="npm.found" file="${npm}" filepath="${env.PATH}"/>
                <condition property="npm.missed">
                  <and><not><isset property="npm.found"/></not><istrue value="${console.required}"/></and>
                </condition>
                <fail if="npm.missed" message="The web console needs npm (Node.js 26 or newer), which is not on the PATH."/>
                <echo unless:set="npm.found" level="warning"
                      message="npm is not on the PATH: the node is built without its web console. Install Node.js 26 or newer and build again."/>

                <uptodate property="packages.fresh" targetfile="${basedir}/node_modules/.package-lock.json"
                          srcfile="${basedir}/package-lock.json"/>
                <!-- A failed build can leave pages behind, so only this file shows that they are complete. -->
                <property name="console.built" location="${project.build.directory}/console/.built"/>
                <uptodate property="console.fresh" targetfile="${console.built}">
                  <srcfiles dir="${basedir}" includes="src/**,public/**,index.html,package-lock.json,package.json,*.ts,tsconfig*.json"/>
                  <srcfiles dir="${basedir}/../openapi" includes="openapi.yaml"/>
                </uptodate>
                <condition property="dev" value="include" else="omit"><istrue value="${console.tools}"/></condition>
                <condition property="install">
                  <and>
                    <isset property="npm.found"/>
                    <or>
                      <not><or><isset property="packages.fresh"/><isset property="console.fresh"/></or></not>
                      <!-- a build without tests has installed only what it needs -->
                      <and>
                        <istrue value="${console.tools}"/>
                        <available file="${basedir}/node_modules/vite"/>
                        <not><available file="${basedir}/node_modules/vitest"/></not>
                      </and>
                    </or>
                  </and>
                </condition>
                <condition property="build">
                  <and><isset property="npm.found"/><not><isset property="console.fresh"/></not></and>
                </condition>
                <exec if:set="install" executable="${npm}" dir="${basedir}" failonerror="true">
                  <arg line="ci --${dev}=dev --prefer-offline --no-audit --no-fund --loglevel=error"/>
                </exec>
                <touch if:set="install" file="${basedir}/node_modules/.package-lock.json"/>
                <exec if:set="build" executable="${npm}" dir="${basedir}" failonerror="true">
                  <arg line="run ${console.script}"/>
                </exec>
                <touch if:set="build" file="${console.built}"/>
              </target>
            </configuration>
          </execution>
          <execution><id>npm-test</id><phase>test</phase></execution>
        </executions>
      </plugin>
    </plugins>
  </build>
</project>
