<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0"
         xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent><groupId>io.jofka</groupId><artifactId>jofka</artifactId><version>0.1.0-SNAPSHOT</version></parent>
  <artifactId>jofka-tests</artifactId>
  <name>Jofka black-box tests</name>
  <description>Real processes, real clients, faults and benchmarks. Not published.</description>
  <dependencies>
    <!-- the record-batch codec, for its benches; the node runs as a process or in a class loader of its own, and is never on this class path -->
    <dependency><groupId>io.jofka</groupId><artifactId>jofka-api</artifactId></dependency>
    <dependency><groupId>io.jofka</groupId><artifactId>jofka-sdk</artifactId></dependency>
    <dependency><groupId>io.jofka</groupId><artifactId>jofka-streams</artifactId></dependency>
    <dependency><groupId>io.jofka</groupId><artifactId>jofka-test</artifactId><version>${project.version}</version></dependency>
    <!-- only so that they are built before the projects that the tests create -->
    <dependency>
      <groupId>io.jofka</groupId><artifactId>jofka-spring-boot-starter</artifactId><version>${project.version}</version><type>pom</type><scope>test</scope>
      <exclusions><exclusion><groupId>*</groupId><artifactId>*</artifactId></exclusion></exclusions>
    </dependency>
    <dependency>
      <groupId>io.jofka</groupId><artifactId>jofka-sdk-slim</artifactId><version>${project.version}</version><type>pom</type><scope>test</scope>
      <exclusions><exclusion><groupId>*</groupId><artifactId>*</artifactId></exclusion></exclusions>
    </dependency>
    <dependency><groupId>org.eclipse</groupId><artifactId>yasson</artifactId><scope>test</scope></dependency>
    <dependency><groupId>org.jspecify</groupId><artifactId>jspecify</artifactId></dependency>
    <dependency><groupId>org.apache.kafka</groupId><artifactId>kafka-clients</artifactId></dependency>
    <dependency><groupId>com.fasterxml.jackson.core</groupId><artifactId>jackson-databind</artifactId></dependency>
    <dependency><groupId>org.openjdk.jmh</groupId><artifactId>jmh-core</artifactId></dependency>
    <dependency><groupId>org.slf4j</groupId><artifactId>slf4j-jdk14</artifactId><scope>runtime</scope></dependency>
    <!-- they are run as programs -->
    <dependency><groupId>io.jofka</groupId><artifactId>jofka-examples</artifactId><scope>test</scope></dependency>
    <!-- the same, and never on the class path; named here, so that Maven builds them before this module -->
    <dependency>
      <groupId>io.jofka</groupId><artifactId>jofka-node</artifactId><version>${project.version}</version><type>pom</type><scope>test</scope>
      <exclusions><exclusion><groupId>*</groupId><artifactId>*</artifactId></exclusion></exclusions>
    </dependency>
    <dependency>
      <groupId>io.jofka</groupId><artifactId>jofka-cli</artifactId><version>${project.version}</version>
    </dependency>
    <dependency><groupId>io.jofka</groupId><artifactId>jofka-launcher</artifactId><version>${project.version}</version><scope>test</scope></dependency>
    <dependency><groupId>org.junit.jupiter</groupId><artifactId>junit-jupiter</artifactId><scope>test</scope></dependency>
    <dependency><groupId>io.opentelemetry</groupId><artifactId>opentelemetry-api</artifactId><scope>test</scope></dependency>
    <dependency><groupId>org.hamcrest</groupId><artifactId>hamcrest</artifactId><scope>test</scope></dependency>
    <!-- stream processing is compared with it -->
    <dependency>
      <groupId>org.apache.kafka</groupId><artifactId>kafka-streams-test-utils</artifactId><scope>test</scope>
      <exclusions>
        <!-- 75 MB; the comparison keeps its state in memory -->
        <exclusion><groupId>org.rocksdb</groupId><artifactId>rocksdbjni</artifactId></exclusion>
      </exclusions>
    </dependency>
    <!-- holds answers against the schemas of the OpenAPI document -->
    <dependency><groupId>com.networknt</groupId><artifactId>json-schema-validator</artifactId><scope>test</scope></dependency>
    <dependency><groupId>com.fasterxml.jackson.dataformat</groupId><artifactId>jackson-dataformat-yaml</artifactId><scope>test</scope></dependency>
  </dependencies>
  <build>
    <plugins>
      <plugin>
        <artifactId>maven-compiler-plugin</artifactId>
        <configuration>
          <annotationProcessorPaths combine.children="append">
            <path><groupId>org.openjdk.jmh</groupId><artifactId>jmh-generator-annprocess</artifactId><version>${version.jmh}</version></path>
          </annotationProcessorPaths>
        </configuration>
      </plugin>
      <plugin>
        <artifactId>maven-dependency-plugin</artifactId>
        <executions>
          <execution>
            <id>copy-libs</id>
            <phase>package</phase>
            <goals><goal>copy-dependencies</goal></goals>
            <configuration>
              <outputDirectory>${project.build.directory}/libs</outputDirectory>
              <includeScope>runtime</includeScope>
              <overWriteSnapshots>true</overWriteSnapshots>
            </configuration>
          </execution>
          <execution>
            <!-- the client generator, and what the Java client that it makes needs -->
            <id>copy-generator</id>
            <phase>package</phase>
            <goals><goal>copy</goal></goals>
            <configuration>
              <outputDirectory>${project.build.directory}/generator</outputDirectory>
              <stripVersion>true</stripVersion>
              <artifactItems>
                <artifactItem><groupId>org.openapitools</groupId><artifactId>openapi-generator-cli</artifactId><version>${version.openapi-generator}</version></artifactItem>
                <artifactItem><groupId>com.fasterxml.jackson.core</groupId><artifactId>jackson-annotations</artifactId></artifactItem>
                <artifactItem><groupId>com.fasterxml.jackson.core</groupId><artifactId>jackson-core</artifactId></artifactItem>
                <artifactItem><groupId>com.fasterxml.jackson.core</groupId><artifactId>jackson-databind</artifactId></artifactItem>
                <artifactItem><groupId>com.fasterxml.jackson.datatype</groupId><artifactId>jackson-datatype-jsr310</artifactId></artifactItem>
                <artifactItem><groupId>jakarta.annotation</groupId><artifactId>jakarta.annotation-api</artifactId></artifactItem>
              </artifactItems>
            </configuration>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>
  <profiles>
    <profile>
      <!-- the black-box tests with the tag quick, or the classes of -Dit.test -->
      <id>black-box</id>
      <activation><property><name>!skipTests</name></property></activation>
      <properties><included.tags>quick</included.tags></properties>
      <build>
        <plugins>
          <plugin>
            <artifactId>maven-antrun-plugin</artifactId>
            <executions>
              <execution>
                <id>native-libraries</id>
                <phase>pre-integration-test</phase>
                <goals><goal>run</goal></goals>
                <configuration>
                  <exportAntProperties>true</exportAntProperties>
                  <target>
                    <exec executable="${basedir}/native/build" outputproperty="native.libraries" logError="true" failonerror="true"/>
                  </target>
                </configuration>
              </execution>
            </executions>
          </plugin>
          <plugin>
            <artifactId>maven-failsafe-plugin</artifactId>
            <version>3.7.0</version>
            <configuration>
              <argLine>-Xmx1536m ${test.jvm.options} -Djava.util.logging.config.file=logging.properties</argLine>
              <environmentVariables><LD_PRELOAD>${native.libraries}</LD_PRELOAD></environmentVariables>
              <groups>${included.tags}</groups>
              <includes><include>**/*IT.java</include></includes>
              <trimStackTrace>false</trimStackTrace>
              <useModulePath>false</useModulePath>
            </configuration>
            <executions><execution><goals><goal>integration-test</goal><goal>verify</goal></goals></execution></executions>
          </plugin>
        </plugins>
      </build>
    </profile>
    <profile>
      <id>named-black-box-tests</id>
      <activation><property><name>it.test</name></property></activation>
      <properties><included.tags>!scale</included.tags></properties>
    </profile>
  </profiles>
</project>
