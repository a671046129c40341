<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0"
         xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <groupId>io.jofka</groupId>
  <artifactId>jofka</artifactId>
  <version>0.1.0-SNAPSHOT</version>
  <packaging>pom</packaging>
  <name>Jofka</name>
  <description>A distributed message streaming platform: Kafka's core with REST as its first face.</description>
  <licenses>
    <license>
      <name>Apache-2.0</name>
      <url>https://www.apache.org/licenses/LICENSE-2.0.txt</url>
    </license>
  </licenses>
  <developers>
    <developer><name>The authors of Jofka</name></developer>
  </developers>

  <modules>
    <module>api</module>
    <module>openapi</module>
    <module>openapi/typescript</module>
    <module>web-console</module>
    <module>sdk-java</module>
    <module>sdk-java/slim</module>
    <module>sdk-java/streams</module>
    <module>sdk-java/cli</module>
    <module>sdk-java/examples</module>
    <module>node/parent</module>
    <module>node/storage</module>
    <module>node/tls</module>
    <module>node/cluster</module>
    <module>node/broker</module>
    <module>node/server</module>
    <module>node/registry</module>
    <module>node/records</module>
    <module>node/admin</module>
    <module>node/groups</module>
    <module>node/proxy</module>
    <module>node/transactions</module>
    <module>node/queues</module>
    <module>node/tier</module>
    <module>node/backup</module>
    <module>node/links</module>
    <module>node/observe</module>
    <module>node</module>
    <module>sdk-java/test</module>
    <module>sdk-java/messaging</module>
    <module>sdk-java/spring</module>
    <module>deploy/launcher</module>
    <module>tests</module>
    <module>tests/runner</module>
  </modules>

  <properties>
    <!-- tests run too briefly for the C2 compiler -->
    <test.jvm.options>-XX:+UseSerialGC -XX:TieredStopAtLevel=1 -XX:ReservedCodeCacheSize=300m --enable-native-access=ALL-UNNAMED --sun-misc-unsafe-memory-access=allow</test.jvm.options>
    <project.build.sourceEncoding>UTF-8</project.build.sourceEncoding>
    <project.build.outputTimestamp>2026-01-01T00:00:00Z</project.build.outputTimestamp>
    <!-- true: work on Java alone; the last build of the console is packaged if there is one -->
    <console.skip>false</console.skip>

    <!-- Helidon: core 4.5.0 with the MicroProfile glue at 4.4.0, see docs/internals/decisions/0001-helidon-mix.md -->
    <version.helidon>4.5.0</version.helidon>
    <version.helidon.mp>4.4.0</version.helidon.mp>
    <version.kafka>4.4.0</version.kafka>
    <version.h2>2.6.260</version.h2>
    <version.pcollections>5.0.0</version.pcollections>
    <version.cron-utils>9.2.1</version.cron-utils>
    <version.re2j>1.9</version.re2j>
    <version.nimbus-jose-jwt>10.11.2</version.nimbus-jose-jwt>
    <version.grpc>1.86.0</version.grpc>
    <version.netty>4.2.22.Final</version.netty>
    <!-- Avro needs Jackson 2, so the validator of JSON Schema stays on its line for that version -->
    <version.jackson>2.23.1</version.jackson>
    <version.jackson3>3.3.1</version.jackson3>
    <version.bouncycastle>1.87</version.bouncycastle>
    <version.httpclient>5.7</version.httpclient>
    <version.httpcore>5.5.1</version.httpcore>
    <version.commons-io>2.22.0</version.commons-io>
    <version.hdrhistogram>2.2.2</version.hdrhistogram>
    <version.fastcsv>4.4.1</version.fastcsv>
    <version.picocli>4.7.7</version.picocli>
    <version.protobuf>4.37.1</version.protobuf>
    <version.guava>33.8.0-jre</version.guava>
    <version.gson>2.15.0</version.gson>
    <version.caffeine>3.3.1</version.caffeine>
    <version.micrometer>1.18.1</version.micrometer>
    <!-- as in micrometer-registry-prometheus -->
    <version.prometheus>1.10.0</version.prometheus>
    <version.lz4>1.17.1</version.lz4>
    <version.zstd>1.6.0-3</version.zstd>
    <version.snappy>1.1.10.13</version.snappy>
    <version.jspecify>1.0.1</version.jspecify>
    <version.errorprone>2.54.0</version.errorprone>
    <version.nullaway>0.14.4</version.nullaway>
    <version.swagger-ui>5.36.0</version.swagger-ui>
    <version.junit>5.14.5</version.junit>
    <version.hamcrest>3.0</version.hamcrest>
    <version.archunit>1.5.1</version.archunit>
    <version.lincheck>3.7</version.lincheck>
    <version.openapi-generator>7.27.0</version.openapi-generator>
    <version.json-schema>2.0.8</version.json-schema>
    <version.avro>1.12.2</version.avro>
    <version.awssdk>2.61.10</version.awssdk>
    <version.wire>7.2.2</version.wire>
    <version.cel>0.15.0</version.cel>
    <version.smallrye-messaging>4.36.0</version.smallrye-messaging>
    <version.mutiny>3.3.0</version.mutiny>
    <version.jmh>1.37</version.jmh>
    <version.slf4j>2.0.20</version.slf4j>

    <maven.compiler.release>25</maven.compiler.release>
    <!-- ./jofka compiles inside Maven, where javac warms up once for all modules -->
    <compiler.fork>true</compiler.fork>
    <!-- mvn verify runs the quick tests, with as many seeds as ./jofka test -->
    <seeds.percent>2</seeds.percent>
    <excluded.tags>slow,extended,scale</excluded.tags>
    <skipTests>false</skipTests>
    <npm>npm</npm>
    <!-- the npm script that builds the web console -->
    <console.script>build</console.script>
    <!-- whether npm installs the console's linters, type checker and test tools -->
    <console.tools>true</console.tools>
  </properties>

  <dependencyManagement>
    <dependencies>
      <dependency><groupId>io.jofka</groupId><artifactId>jofka-api</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.jofka</groupId><artifactId>jofka-openapi</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.jofka</groupId><artifactId>jofka-web-console</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.jofka</groupId><artifactId>jofka-node</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.jofka</groupId><artifactId>jofka-sdk</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.jofka</groupId><artifactId>jofka-streams</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.jofka</groupId><artifactId>jofka-test</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.jofka</groupId><artifactId>jofka-examples</artifactId><version>${project.version}</version></dependency>

      <!-- the MicroProfile glue -->
      <dependency><groupId>io.helidon.common</groupId><artifactId>helidon-common-crypto</artifactId><version>${version.helidon.mp}</version></dependency>
      <dependency><groupId>io.helidon.common.context</groupId><artifactId>helidon-common-context-http</artifactId><version>${version.helidon.mp}</version></dependency>
      <dependency><groupId>io.helidon.config</groupId><artifactId>helidon-config-encryption</artifactId><version>${version.helidon.mp}</version></dependency>
      <dependency><groupId>io.helidon.config</groupId><artifactId>helidon-config-mp</artifactId><version>${version.helidon.mp}</version></dependency>
      <dependency><groupId>io.helidon.config</groupId><artifactId>helidon-config-yaml-mp</artifactId><version>${version.helidon.mp}</version></dependency>
      <dependency><groupId>io.helidon.jersey</groupId><artifactId>helidon-jersey-media-jsonp</artifactId><version>${version.helidon.mp}</version></dependency>
      <dependency><groupId>io.helidon.jersey</groupId><artifactId>helidon-jersey-server</artifactId><version>${version.helidon.mp}</version></dependency>
      <dependency><groupId>io.helidon.jersey</groupId><artifactId>helidon-jersey-client</artifactId><version>${version.helidon.mp}</version></dependency>
      <dependency><groupId>io.helidon.jersey</groupId><artifactId>helidon-jersey-webserver</artifactId><version>${version.helidon.mp}</version></dependency>
      <dependency><groupId>io.helidon.metadata</groupId><artifactId>helidon-metadata-reflection</artifactId><version>${version.helidon.mp}</version></dependency>
      <dependency><groupId>io.helidon.microprofile.bundles</groupId><artifactId>helidon-microprofile-core</artifactId><version>${version.helidon.mp}</version></dependency>
      <dependency>
        <groupId>io.helidon.microprofile.cdi</groupId><artifactId>helidon-microprofile-cdi</artifactId><version>${version.helidon.mp}</version>
        <exclusions>
          <!-- an annotation processor, which weld-lite-extension-translator declares as a library -->
          <exclusion><groupId>org.jboss.logging</groupId><artifactId>jboss-logging-processor</artifactId></exclusion>
        </exclusions>
      </dependency>
      <dependency><groupId>io.helidon.microprofile.config</groupId><artifactId>helidon-microprofile-config</artifactId><version>${version.helidon.mp}</version></dependency>
      <dependency><groupId>io.helidon.microprofile.health</groupId><artifactId>helidon-microprofile-health</artifactId><version>${version.helidon.mp}</version></dependency>
      <dependency><groupId>io.helidon.microprofile.metrics</groupId><artifactId>helidon-microprofile-metrics</artifactId><version>${version.helidon.mp}</version></dependency>
      <dependency><groupId>io.helidon.microprofile.openapi</groupId><artifactId>helidon-microprofile-openapi</artifactId><version>${version.helidon.mp}</version></dependency>
      <dependency><groupId>io.helidon.microprofile.server</groupId><artifactId>helidon-microprofile-server</artifactId><version>${version.helidon.mp}</version></dependency>
      <dependency><groupId>io.helidon.microprofile.service-common</groupId><artifactId>helidon-microprofile-service-common</artifactId><version>${version.helidon.mp}</version></dependency>
      <dependency><groupId>io.helidon.microprofile.testing</groupId><artifactId>helidon-microprofile-testing</artifactId><version>${version.helidon.mp}</version></dependency>
      <dependency><groupId>io.helidon.microprofile.testing</groupId><artifactId>helidon-microprofile-testing-junit5</artifactId><version>${version.helidon.mp}</version></dependency>
      <dependency><groupId>io.helidon.microprofile.weld</groupId><artifactId>weld-core-impl</artifactId><version>${version.helidon.mp}</version></dependency>
      <dependency><groupId>io.helidon.microprofile.weld</groupId><artifactId>weld-se-core</artifactId><version>${version.helidon.mp}</version></dependency>
      <dependency><groupId>io.helidon.openapi</groupId><artifactId>helidon-openapi</artifactId><version>${version.helidon.mp}</version></dependency>
      <dependency><groupId>io.helidon.testing</groupId><artifactId>helidon-testing</artifactId><version>${version.helidon.mp}</version></dependency>
      <dependency><groupId>io.helidon.testing</groupId><artifactId>helidon-testing-junit5</artifactId><version>${version.helidon.mp}</version></dependency>
      <dependency><groupId>io.helidon.common.testing</groupId><artifactId>helidon-common-testing-virtual-threads</artifactId><version>${version.helidon.mp}</version></dependency>
      <dependency><groupId>io.helidon.webserver</groupId><artifactId>helidon-webserver-context</artifactId><version>${version.helidon.mp}</version></dependency>

      <dependency><groupId>org.hamcrest</groupId><artifactId>hamcrest</artifactId><version>${version.hamcrest}</version></dependency>
      <dependency><groupId>org.junit</groupId><artifactId>junit-bom</artifactId><version>${version.junit}</version><type>pom</type><scope>import</scope></dependency>
      <!-- before Helidon's list of dependencies, which has older versions -->
      <dependency><groupId>io.grpc</groupId><artifactId>grpc-bom</artifactId><version>${version.grpc}</version><type>pom</type><scope>import</scope></dependency>
      <dependency><groupId>io.netty</groupId><artifactId>netty-bom</artifactId><version>${version.netty}</version><type>pom</type><scope>import</scope></dependency>
      <dependency><groupId>com.fasterxml.jackson</groupId><artifactId>jackson-bom</artifactId><version>${version.jackson}</version><type>pom</type><scope>import</scope></dependency>
      <dependency><groupId>io.micrometer</groupId><artifactId>micrometer-bom</artifactId><version>${version.micrometer}</version><type>pom</type><scope>import</scope></dependency>
      <dependency><groupId>io.helidon</groupId><artifactId>helidon-bom</artifactId><version>${version.helidon}</version><type>pom</type><scope>import</scope></dependency>
      <dependency><groupId>io.helidon</groupId><artifactId>helidon-dependencies</artifactId><version>${version.helidon}</version><type>pom</type><scope>import</scope></dependency>

      <dependency><groupId>org.apache.kafka</groupId><artifactId>kafka-clients</artifactId><version>${version.kafka}</version></dependency>
      <dependency><groupId>org.apache.kafka</groupId><artifactId>kafka-streams-test-utils</artifactId><version>${version.kafka}</version></dependency>
      <dependency><groupId>org.apache.kafka</groupId><artifactId>kafka-raft</artifactId><version>${version.kafka}</version></dependency>
      <dependency><groupId>org.apache.kafka</groupId><artifactId>kafka-server-common</artifactId><version>${version.kafka}</version></dependency>
      <dependency><groupId>tools.jackson.core</groupId><artifactId>jackson-core</artifactId><version>${version.jackson3}</version></dependency>
      <dependency><groupId>tools.jackson.core</groupId><artifactId>jackson-databind</artifactId><version>${version.jackson3}</version></dependency>
      <dependency><groupId>org.bouncycastle</groupId><artifactId>bcpkix-jdk18on</artifactId><version>${version.bouncycastle}</version></dependency>
      <dependency><groupId>org.bouncycastle</groupId><artifactId>bcprov-jdk18on</artifactId><version>${version.bouncycastle}</version></dependency>
      <dependency><groupId>org.apache.httpcomponents.client5</groupId><artifactId>httpclient5</artifactId><version>${version.httpclient}</version></dependency>
      <dependency><groupId>org.apache.httpcomponents.core5</groupId><artifactId>httpcore5</artifactId><version>${version.httpcore}</version></dependency>
      <dependency><groupId>commons-io</groupId><artifactId>commons-io</artifactId><version>${version.commons-io}</version></dependency>
      <dependency><groupId>org.hdrhistogram</groupId><artifactId>HdrHistogram</artifactId><version>${version.hdrhistogram}</version></dependency>
      <dependency><groupId>de.siegmar</groupId><artifactId>fastcsv</artifactId><version>${version.fastcsv}</version></dependency>
      <dependency><groupId>info.picocli</groupId><artifactId>picocli</artifactId><version>${version.picocli}</version></dependency>
      <dependency><groupId>com.h2database</groupId><artifactId>h2</artifactId><version>${version.h2}</version></dependency>
      <dependency><groupId>org.pcollections</groupId><artifactId>pcollections</artifactId><version>${version.pcollections}</version></dependency>
      <dependency><groupId>com.cronutils</groupId><artifactId>cron-utils</artifactId><version>${version.cron-utils}</version></dependency>
      <dependency><groupId>com.google.re2j</groupId><artifactId>re2j</artifactId><version>${version.re2j}</version></dependency>
      <dependency><groupId>com.nimbusds</groupId><artifactId>nimbus-jose-jwt</artifactId><version>${version.nimbus-jose-jwt}</version></dependency>
      <dependency><groupId>com.google.protobuf</groupId><artifactId>protobuf-java</artifactId><version>${version.protobuf}</version></dependency>
      <!-- other libraries bring these, in older versions -->
      <dependency><groupId>com.google.protobuf</groupId><artifactId>protobuf-java-util</artifactId><version>${version.protobuf}</version></dependency>
      <dependency><groupId>com.google.guava</groupId><artifactId>guava</artifactId><version>${version.guava}</version></dependency>
      <dependency><groupId>com.google.code.gson</groupId><artifactId>gson</artifactId><version>${version.gson}</version></dependency>
      <dependency><groupId>com.github.ben-manes.caffeine</groupId><artifactId>caffeine</artifactId><version>${version.caffeine}</version></dependency>
      <dependency>
        <groupId>io.micrometer</groupId><artifactId>micrometer-registry-prometheus</artifactId><version>${version.micrometer}</version>
        <exclusions>
          <!-- 2 MB for the binary format; nodes serve only text -->
          <exclusion><groupId>io.prometheus</groupId><artifactId>prometheus-metrics-exposition-formats</artifactId></exclusion>
        </exclusions>
      </dependency>
      <dependency><groupId>io.prometheus</groupId><artifactId>prometheus-metrics-exposition-textformats</artifactId><version>${version.prometheus}</version></dependency>
      <dependency><groupId>at.yawk.lz4</groupId><artifactId>lz4-java</artifactId><version>${version.lz4}</version></dependency>
      <dependency><groupId>com.github.luben</groupId><artifactId>zstd-jni</artifactId><version>${version.zstd}</version></dependency>
      <dependency><groupId>org.xerial.snappy</groupId><artifactId>snappy-java</artifactId><version>${version.snappy}</version></dependency>
      <dependency><groupId>org.slf4j</groupId><artifactId>slf4j-api</artifactId><version>${version.slf4j}</version></dependency>
      <dependency><groupId>org.slf4j</groupId><artifactId>slf4j-jdk14</artifactId><version>${version.slf4j}</version></dependency>
      <dependency><groupId>org.jspecify</groupId><artifactId>jspecify</artifactId><version>${version.jspecify}</version></dependency>
      <dependency><groupId>com.google.errorprone</groupId><artifactId>error_prone_annotations</artifactId><version>${version.errorprone}</version></dependency>
      <dependency><groupId>org.webjars</groupId><artifactId>swagger-ui</artifactId><version>${version.swagger-ui}</version></dependency>
      <!-- schemas and search, without what they need for YAML, container files and generated code -->
      <dependency>
        <groupId>com.networknt</groupId><artifactId>json-schema-validator</artifactId><version>${version.json-schema}</version>
        <exclusions>
          <exclusion><groupId>com.fasterxml.jackson.dataformat</groupId><artifactId>jackson-dataformat-yaml</artifactId></exclusion>
        </exclusions>
      </dependency>
      <dependency>
        <groupId>org.apache.avro</groupId><artifactId>avro</artifactId><version>${version.avro}</version>
        <exclusions>
          <exclusion><groupId>org.apache.commons</groupId><artifactId>commons-compress</artifactId></exclusion>
        </exclusions>
      </dependency>
      <dependency>
        <groupId>com.squareup.wire</groupId><artifactId>wire-schema-jvm</artifactId><version>${version.wire}</version>
        <exclusions>
          <exclusion><groupId>com.palantir.javapoet</groupId><artifactId>javapoet</artifactId></exclusion>
          <exclusion><groupId>com.squareup</groupId><artifactId>kotlinpoet-jvm</artifactId></exclusion>
        </exclusions>
      </dependency>
      <!-- Helidon's list of dependencies has older versions than Wire needs -->
      <dependency><groupId>org.jetbrains.kotlin</groupId><artifactId>kotlin-stdlib</artifactId><version>2.5.0</version></dependency>
      <dependency><groupId>com.squareup.okio</groupId><artifactId>okio-jvm</artifactId><version>3.19.0</version></dependency>
      <dependency><groupId>dev.cel</groupId><artifactId>cel</artifactId><version>${version.cel}</version></dependency>
      <dependency><groupId>com.tngtech.archunit</groupId><artifactId>archunit-junit5</artifactId><version>${version.archunit}</version></dependency>
      <dependency><groupId>org.jetbrains.lincheck</groupId><artifactId>lincheck</artifactId><version>${version.lincheck}</version></dependency>
      <dependency><groupId>org.openjdk.jmh</groupId><artifactId>jmh-core</artifactId><version>${version.jmh}</version></dependency>
      <dependency><groupId>org.openjdk.jmh</groupId><artifactId>jmh-generator-annprocess</artifactId><version>${version.jmh}</version></dependency>
    </dependencies>
  </dependencyManagement>

  <build>
    <pluginManagement>
      <plugins>
        <plugin>
          <artifactId>maven-antrun-plugin</artifactId>
          <version>3.2.0</version>
          <executions>
            <!-- programs bind this to a phase; for the same, the dependency plugin would download 180 more files -->
            <execution>
              <id>copy-libs</id>
              <phase>none</phase>
              <goals><goal>run</goal></goals>
              <configuration>
                <target>
                  <copy todir="${project.build.directory}/libs" flatten="true" granularity="0" includeEmptyDirs="false">
                    <path refid="maven.runtime.classpath"/>
                  </copy>
                </target>
              </configuration>
            </execution>
            <!-- modules with a package.json bind this to a phase -->
            <execution>
              <id>npm-test</id>
              <phase>none</phase>
              <goals><goal>run</goal></goals>
              <configuration>
                <skip>${skipTests}</skip>
                <target>
                  <exec executable="${npm}" dir="${basedir}" failonerror="true" failifexecutionfails="false"><arg value="test"/></exec>
                </target>
              </configuration>
            </execution>
          </executions>
        </plugin>
        <plugin><artifactId>maven-clean-plugin</artifactId><version>3.5.0</version></plugin>
        <plugin><artifactId>maven-resources-plugin</artifactId><version>3.5.0</version></plugin>
        <plugin><artifactId>maven-install-plugin</artifactId><version>3.2.0</version></plugin>
        <plugin><artifactId>maven-deploy-plugin</artifactId><version>3.2.0</version><configuration><skip>true</skip></configuration></plugin>
        <plugin>
          <artifactId>maven-jar-plugin</artifactId>
          <version>3.5.1</version>
          <dependencies>
            <!-- the node's version, so that this large library is downloaded once -->
            <dependency><groupId>com.github.luben</groupId><artifactId>zstd-jni</artifactId><version>${version.zstd}</version></dependency>
          </dependencies>
        </plugin>
        <plugin><artifactId>maven-dependency-plugin</artifactId><version>3.11.0</version></plugin>
        <!-- run by deploy/release/build only -->
        <plugin><artifactId>maven-source-plugin</artifactId><version>3.5.0</version></plugin>
        <plugin>
          <artifactId>maven-javadoc-plugin</artifactId>
          <version>3.12.0</version>
          <configuration><doclint>none</doclint><quiet>true</quiet></configuration>
        </plugin>
        <plugin><groupId>io.github.ascopes</groupId><artifactId>protobuf-maven-plugin</artifactId><version>5.1.14</version></plugin>
        <plugin>
          <artifactId>maven-surefire-plugin</artifactId>
          <version>3.7.0</version>
          <configuration>
            <!-- for IDEs and mvn; ./jofka test has a runner of its own -->
            <excludedGroups>${excluded.tags}</excludedGroups>
            <systemPropertyVariables><seeds.percent>${seeds.percent}</seeds.percent></systemPropertyVariables>
            <argLine>-Xmx1g ${test.jvm.options}</argLine>
            <trimStackTrace>false</trimStackTrace>
            <useModulePath>false</useModulePath>
            <includes><include>**/*Test.java</include><include>**/*Sim.java</include><include>**/*Fuzz.java</include></includes>
          </configuration>
        </plugin>
        <plugin>
          <artifactId>maven-compiler-plugin</artifactId>
          <version>3.16.0</version>
          <configuration>
            <parameters>true</parameters>
            <fork>${compiler.fork}</fork>
            <showWarnings>true</showWarnings>
            <compilerArgs>
              <!-- the code from protoc falls through cases; Error Prone checks ours for that -->
              <arg>-Xlint:all,-processing,-path,-serial,-requires-automatic,-exports,-classfile,-fallthrough</arg>
              <arg>-Werror</arg>
              <!-- every {@link} and @param of a comment names something that exists -->
              <arg>-Xdoclint:reference/private</arg>
              <arg>-XDcompilePolicy=simple</arg>
              <arg>--should-stop=ifError=FLOW</arg>
              <arg>-Xplugin:ErrorProne -XepDisableWarningsInGeneratedCode -XepExcludedPaths:.*/generated-(test-)?sources/.* -Xep:NullAway:ERROR -XepOpt:NullAway:OnlyNullMarked=true -Xep:MissingSummary:OFF -Xep:EffectivelyPrivate:OFF -Xep:StatementSwitchToExpressionSwitch:OFF -Xep:UnusedVariable:WARN -Xep:ArrayRecordComponent:OFF -Xep:InlineMeSuggester:OFF -Xep:RefactorSwitch:OFF -Xep:MixedMutabilityReturnType:OFF</arg>
              <!-- with the C1 compiler alone, javac needs two thirds of the processor time also for a thousand files -->
              <arg>-J-XX:+UseSerialGC</arg>
              <arg>-J-XX:TieredStopAtLevel=1</arg>
              <!-- room for Error Prone's code and garbage, and large pages where the system has them -->
              <arg>-J-XX:ReservedCodeCacheSize=200m</arg>
              <arg>-J-Xms1g</arg>
              <arg>-J-XX:+UseTransparentHugePages</arg>
              <arg>-J-XX:+IgnoreUnrecognizedVMOptions</arg>
              <arg>-J-Xlog:pagesize=off</arg>
              <arg>-J--add-exports=jdk.compiler/com.sun.tools.javac.api=ALL-UNNAMED</arg>
              <arg>-J--add-exports=jdk.compiler/com.sun.tools.javac.file=ALL-UNNAMED</arg>
              <arg>-J--add-exports=jdk.compiler/com.sun.tools.javac.main=ALL-UNNAMED</arg>
              <arg>-J--add-exports=jdk.compiler/com.sun.tools.javac.model=ALL-UNNAMED</arg>
              <arg>-J--add-exports=jdk.compiler/com.sun.tools.javac.parser=ALL-UNNAMED</arg>
              <arg>-J--add-exports=jdk.compiler/com.sun.tools.javac.processing=ALL-UNNAMED</arg>
              <arg>-J--add-exports=jdk.compiler/com.sun.tools.javac.tree=ALL-UNNAMED</arg>
              <arg>-J--add-exports=jdk.compiler/com.sun.tools.javac.util=ALL-UNNAMED</arg>
              <arg>-J--add-opens=jdk.compiler/com.sun.tools.javac.code=ALL-UNNAMED</arg>
              <arg>-J--add-opens=jdk.compiler/com.sun.tools.javac.comp=ALL-UNNAMED</arg>
            </compilerArgs>
            <annotationProcessorPaths>
              <path><groupId>com.google.errorprone</groupId><artifactId>error_prone_core</artifactId><version>${version.errorprone}</version></path>
              <path><groupId>com.uber.nullaway</groupId><artifactId>nullaway</artifactId><version>${version.nullaway}</version></path>
            </annotationProcessorPaths>
          </configuration>
          <executions>
            <!-- tests of the modules that have a module-info need more than those do -->
            <execution><id>default-testCompile</id><configuration><useModulePath>false</useModulePath></configuration></execution>
          </executions>
        </plugin>
      </plugins>
    </pluginManagement>
    <plugins>
      <plugin>
        <artifactId>maven-enforcer-plugin</artifactId>
        <version>3.8.0</version>
        <executions>
          <execution>
            <id>build-machine</id>
            <goals><goal>enforce</goal></goals>
            <configuration>
              <rules>
                <requireMavenVersion><version>[3.10,)</version></requireMavenVersion>
                <requireJavaVersion>
                  <version>[25,)</version>
                  <message>Maven runs on Java ${java.version} and needs 25 or newer: set JAVA_HOME to a JDK 25, or use ./jofka, which finds one.</message>
                </requireJavaVersion>
                <banDuplicatePomDependencyVersions/>
              </rules>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <groupId>com.diffplug.spotless</groupId>
        <artifactId>spotless-maven-plugin</artifactId>
        <version>3.12.0</version>
        <configuration>
          <java>
            <includes><include>src/*/java/**/*.java</include></includes>
            <palantirJavaFormat><version>2.103.0</version></palantirJavaFormat>
            <removeUnusedImports/>
            <endWithNewline/>
          </java>
        </configuration>
        <executions>
          <execution><phase>verify</phase><goals><goal>check</goal></goals></execution>
        </executions>
      </plugin>
    </plugins>
  </build>

  <profiles>
    <profile>
      <!-- for ./jofka up and the quick tests: no linters, type checks or format check -->
      <id>quick</id>
      <properties>
        <console.script>bundle</console.script>
        <spotless.check.skip>true</spotless.check.skip>
      </properties>
      <build>
        <pluginManagement>
          <plugins>
            <plugin>
              <artifactId>maven-compiler-plugin</artifactId>
              <configuration>
                <showWarnings>false</showWarnings>
                <compilerArgs combine.self="override"><arg>-J-XX:+UseSerialGC</arg><arg>-J-XX:TieredStopAtLevel=1</arg></compilerArgs>
                <annotationProcessorPaths combine.self="override"/>
              </configuration>
            </plugin>
          </plugins>
        </pluginManagement>
      </build>
    </profile>
    <profile>
      <!--
        Downloads nothing that only tests need. For the same reason, the modules of the node and of the command line
        declare their test libraries in the profile "fixtures".
      -->
      <id>without-tests</id>
      <activation><property><name>maven.test.skip</name><value>true</value></property></activation>
      <properties>
        <console.script>bundle</console.script>
        <console.tools>false</console.tools>
        <skipTests>true</skipTests>
      </properties>
      <build>
        <pluginManagement>
          <plugins>
            <plugin>
              <artifactId>maven-resources-plugin</artifactId>
              <executions><execution><id>default-testResources</id><phase>none</phase></execution></executions>
            </plugin>
            <plugin>
              <artifactId>maven-compiler-plugin</artifactId>
              <executions><execution><id>default-testCompile</id><phase>none</phase></execution></executions>
            </plugin>
            <plugin>
              <artifactId>maven-surefire-plugin</artifactId>
              <executions><execution><id>default-test</id><phase>none</phase></execution></executions>
            </plugin>
          </plugins>
        </pluginManagement>
      </build>
    </profile>
    <profile>
      <id>windows</id>
      <activation><os><family>windows</family></os></activation>
      <properties><npm>npm.cmd</npm></properties>
    </profile>
    <profile>
      <!-- a test that is named runs whatever its tags -->
      <id>named-tests</id>
      <activation><property><name>test</name></property></activation>
      <properties><excluded.tags>scale</excluded.tags></properties>
    </profile>
    <profile>
      <!-- for ./jofka test, which runs the tests itself -->
      <id>test-class-path</id>
      <build>
        <plugins>
          <plugin>
            <artifactId>maven-dependency-plugin</artifactId>
            <executions>
              <execution>
                <id>test-class-path</id>
                <phase>package</phase>
                <goals><goal>build-classpath</goal></goals>
                <configuration>
                  <outputFile>${project.build.directory}/test.classpath</outputFile>
                  <regenerateFile>true</regenerateFile>
                </configuration>
              </execution>
            </executions>
          </plugin>
        </plugins>
      </build>
    </profile>
  </profiles>
</project>
