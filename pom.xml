<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <groupId>folkmoot</groupId>
  <artifactId>folkmoot</artifactId>
  <version>0.1.0-SNAPSHOT</version>
  <packaging>pom</packaging>
  <name>Folkmoot</name>
  <description>A replicated state runtime of typed actors: one API, a choice of guarantees.</description>
  <licenses>
    <license>
      <name>Apache-2.0</name>
      <url>https://www.apache.org/licenses/LICENSE-2.0</url>
    </license>
  </licenses>

  <!-- In the order of the imports: deploy -> node -> http-gateway -> crdt -> protocol. -->
  <modules>
    <module>protocol</module>
    <module>crdt</module>
    <module>http-gateway</module>
    <module>node</module>
    <module>deploy</module>
  </modules>

  <properties>
    <maven.compiler.release>17</maven.compiler.release>
    <project.build.sourceEncoding>UTF-8</project.build.sourceEncoding>
    <!-- Two builds of one commit give the same bytes. -->
    <project.build.outputTimestamp>2026-11-01T00:00:00Z</project.build.outputTimestamp>
    <scala.binary>2.13</scala.binary>
    <!-- For the JVMs of tests: most end before the optimizing compiler pays off. -->
    <argLine>-XX:TieredStopAtLevel=1 -XX:+UseSerialGC</argLine>
    <!-- The tags of the tests that `mvn test` leaves out. -->
    <not.quick>slow | timed</not.quick>
    <!-- The tags of the tests that `mvn verify` leaves out. -->
    <not.verified>long</not.verified>
    <quick.forks>2</quick.forks>

    <pekko.version>1.7.0</pekko.version>
    <pekko-http.version>1.3.0</pekko-http.version>
    <netty.version>4.2.21.Final</netty.version>
    <jackson.version>2.22.4</jackson.version>
    <rocksdb.version>11.8.1</rocksdb.version>
    <bouncycastle.version>1.87</bouncycastle.version>
    <slf4j.version>2.0.19</slf4j.version>
    <logback.version>1.6.6</logback.version>
    <picocli.version>4.7.7</picocli.version>
    <micrometer.version>1.17.2</micrometer.version>
    <hdrhistogram.version>2.2.2</hdrhistogram.version>
    <lit-html.version>3.3.2</lit-html.version>
    <playwright.version>1.64.0</playwright.version>
    <axe.version>4.11.1</axe.version>
    <junit.version>5.14.4</junit.version>
    <assertj.version>3.27.7</assertj.version>
    <snakeyaml.version>2.5</snakeyaml.version>
    <archunit.version>1.5.0</archunit.version>
    <kubernetes-model.version>7.7.0</kubernetes-model.version>
    <google-java-format.version>1.28.0</google-java-format.version>
  </properties>

  <dependencyManagement>
    <dependencies>
      <!-- One version of every Jackson module: JSON at the door, CBOR between nodes. -->
      <dependency>
        <groupId>com.fasterxml.jackson</groupId>
        <artifactId>jackson-bom</artifactId>
        <version>${jackson.version}</version>
        <type>pom</type>
        <scope>import</scope>
      </dependency>
      <!-- One version of every Pekko module: actors, remoting, cluster, Distributed Data, test kit. -->
      <dependency>
        <groupId>org.apache.pekko</groupId>
        <artifactId>pekko-bom_${scala.binary}</artifactId>
        <version>${pekko.version}</version>
        <type>pom</type>
        <scope>import</scope>
      </dependency>
      <!-- The HTTP server of the gateway. -->
      <dependency>
        <groupId>org.apache.pekko</groupId>
        <artifactId>pekko-http-bom_${scala.binary}</artifactId>
        <version>${pekko-http.version}</version>
        <type>pom</type>
        <scope>import</scope>
      </dependency>
      <!-- The sockets, TLS and event loop under the HTTP server. -->
      <dependency>
        <groupId>io.netty</groupId>
        <artifactId>netty-handler</artifactId>
        <version>${netty.version}</version>
      </dependency>
      <!-- The tests. -->
      <dependency>
        <groupId>org.junit</groupId>
        <artifactId>junit-bom</artifactId>
        <version>${junit.version}</version>
        <type>pom</type>
        <scope>import</scope>
      </dependency>
      <!-- The state machine's store on disk. -->
      <dependency>
        <groupId>org.rocksdb</groupId>
        <artifactId>rocksdbjni</artifactId>
        <version>${rocksdb.version}</version>
      </dependency>
      <!-- The signatures of nodes: Ed25519 in a tenth of the time that the JDK takes. -->
      <dependency>
        <groupId>org.bouncycastle</groupId>
        <artifactId>bcprov-jdk18on</artifactId>
        <version>${bouncycastle.version}</version>
      </dependency>
      <!-- The logging interface that Pekko speaks, and its one implementation. -->
      <dependency>
        <groupId>org.slf4j</groupId>
        <artifactId>slf4j-api</artifactId>
        <version>${slf4j.version}</version>
      </dependency>
      <dependency>
        <groupId>ch.qos.logback</groupId>
        <artifactId>logback-classic</artifactId>
        <version>${logback.version}</version>
      </dependency>
      <!-- The command line of `moot`. -->
      <dependency>
        <groupId>info.picocli</groupId>
        <artifactId>picocli</artifactId>
        <version>${picocli.version}</version>
      </dependency>
      <!-- GET /metrics: the registry that writes Prometheus text, and the metrics of the JVM. -->
      <dependency>
        <groupId>io.micrometer</groupId>
        <artifactId>micrometer-registry-prometheus</artifactId>
        <version>${micrometer.version}</version>
      </dependency>
      <!-- Latencies as they were: the percentiles of /status and the buckets of /metrics. -->
      <dependency>
        <groupId>org.hdrhistogram</groupId>
        <artifactId>HdrHistogram</artifactId>
        <version>${hdrhistogram.version}</version>
      </dependency>
      <!-- The templates of the dashboard, which keep the text of users from becoming markup. -->
      <dependency>
        <groupId>org.webjars.npm</groupId>
        <artifactId>lit-html</artifactId>
        <version>${lit-html.version}</version>
        <exclusions>
          <!-- Declarations for TypeScript. -->
          <exclusion>
            <groupId>org.webjars.npm</groupId>
            <artifactId>*</artifactId>
          </exclusion>
        </exclusions>
      </dependency>
      <!-- Drives the Chromium of the machine in the tests of the dashboard. -->
      <dependency>
        <groupId>com.microsoft.playwright</groupId>
        <artifactId>playwright</artifactId>
        <version>${playwright.version}</version>
        <scope>test</scope>
        <exclusions>
          <!-- Node.js for five platforms: the tests use that of the machine. -->
          <exclusion>
            <groupId>com.microsoft.playwright</groupId>
            <artifactId>driver-bundle</artifactId>
          </exclusion>
        </exclusions>
      </dependency>
      <!-- axe-core, which checks the accessibility of the dashboard. The tests need only its script. -->
      <dependency>
        <groupId>com.deque.html.axe-core</groupId>
        <artifactId>playwright</artifactId>
        <version>${axe.version}</version>
        <scope>test</scope>
        <exclusions>
          <exclusion>
            <groupId>*</groupId>
            <artifactId>*</artifactId>
          </exclusion>
        </exclusions>
      </dependency>
      <!-- Assertions that say what differs. -->
      <dependency>
        <groupId>org.assertj</groupId>
        <artifactId>assertj-core</artifactId>
        <version>${assertj.version}</version>
        <scope>test</scope>
      </dependency>
      <!-- The nevers of the architecture, as tests. -->
      <dependency>
        <groupId>com.tngtech.archunit</groupId>
        <artifactId>archunit-junit5</artifactId>
        <version>${archunit.version}</version>
        <scope>test</scope>
      </dependency>
      <!-- Reads openapi.yaml, compose.yaml and kubernetes.yaml, to hold the product to them. -->
      <dependency>
        <groupId>org.yaml</groupId>
        <artifactId>snakeyaml</artifactId>
        <version>${snakeyaml.version}</version>
        <scope>test</scope>
      </dependency>
      <!-- The types of Kubernetes, to hold kubernetes.yaml to them. Version 8 is for Jackson 3. -->
      <dependency>
        <groupId>io.fabric8</groupId>
        <artifactId>kubernetes-model-apps</artifactId>
        <version>${kubernetes-model.version}</version>
        <scope>test</scope>
      </dependency>
      <dependency>
        <groupId>io.fabric8</groupId>
        <artifactId>kubernetes-model-networking</artifactId>
        <version>${kubernetes-model.version}</version>
        <scope>test</scope>
      </dependency>
      <dependency>
        <groupId>io.fabric8</groupId>
        <artifactId>kubernetes-model-policy</artifactId>
        <version>${kubernetes-model.version}</version>
        <scope>test</scope>
      </dependency>
      <dependency>
        <groupId>folkmoot</groupId>
        <artifactId>folkmoot-protocol</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>folkmoot</groupId>
        <artifactId>folkmoot-crdt</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>folkmoot</groupId>
        <artifactId>folkmoot-http-gateway</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>folkmoot</groupId>
        <artifactId>folkmoot-node</artifactId>
        <version>${project.version}</version>
      </dependency>
    </dependencies>
  </dependencyManagement>

  <dependencies>
    <dependency>
      <groupId>org.junit.jupiter</groupId>
      <artifactId>junit-jupiter</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>org.assertj</groupId>
      <artifactId>assertj-core</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>com.tngtech.archunit</groupId>
      <artifactId>archunit-junit5</artifactId>
      <scope>test</scope>
    </dependency>
  </dependencies>

  <build>
    <pluginManagement>
      <plugins>
        <plugin>
          <artifactId>maven-clean-plugin</artifactId>
          <version>3.5.0</version>
        </plugin>
        <plugin>
          <artifactId>maven-resources-plugin</artifactId>
          <version>3.4.0</version>
        </plugin>
        <plugin>
          <artifactId>maven-compiler-plugin</artifactId>
          <version>3.15.0</version>
          <configuration>
            <proc>none</proc>
            <parameters>true</parameters>
            <showWarnings>true</showWarnings>
            <compilerArgs>
              <arg>-Xlint:all</arg>
              <arg>-Werror</arg>
              <!-- Else each concatenation is linked at its first use, such as in the first election. -->
              <arg>-XDstringConcat=inline</arg>
            </compilerArgs>
          </configuration>
        </plugin>
        <plugin>
          <artifactId>maven-surefire-plugin</artifactId>
          <version>3.5.4</version>
          <configuration>
            <!-- Tests bring their own free ports and temp folders, so that any two may run beside each other. -->
            <trimStackTrace>false</trimStackTrace>
            <redirectTestOutputToFile>true</redirectTestOutputToFile>
          </configuration>
        </plugin>
        <plugin>
          <artifactId>maven-failsafe-plugin</artifactId>
          <version>3.5.4</version>
          <configuration>
            <trimStackTrace>false</trimStackTrace>
          </configuration>
        </plugin>
        <plugin>
          <artifactId>maven-jar-plugin</artifactId>
          <version>3.5.0</version>
          <configuration>
            <archive>
              <manifest>
                <!-- The name of the release, which nodes tell each other. -->
                <addDefaultImplementationEntries>true</addDefaultImplementationEntries>
              </manifest>
            </archive>
          </configuration>
        </plugin>
        <plugin>
          <artifactId>maven-install-plugin</artifactId>
          <version>3.1.4</version>
        </plugin>
        <plugin>
          <artifactId>maven-dependency-plugin</artifactId>
          <version>3.9.0</version>
        </plugin>
        <!-- The archive to install from. -->
        <plugin>
          <artifactId>maven-assembly-plugin</artifactId>
          <version>3.8.0</version>
        </plugin>
        <plugin>
          <groupId>org.codehaus.mojo</groupId>
          <artifactId>exec-maven-plugin</artifactId>
          <version>3.6.2</version>
        </plugin>
        <plugin>
          <artifactId>maven-enforcer-plugin</artifactId>
          <version>3.6.2</version>
        </plugin>
        <plugin>
          <groupId>com.diffplug.spotless</groupId>
          <artifactId>spotless-maven-plugin</artifactId>
          <version>3.1.0</version>
        </plugin>
      </plugins>
    </pluginManagement>
    <plugins>
      <!-- `mvn test` runs the quick tests; `mvn verify` then those with a tag, see docs/contributing.md. -->
      <plugin>
        <artifactId>maven-surefire-plugin</artifactId>
        <executions>
          <execution>
            <id>default-test</id>
            <configuration>
              <excludedGroups>${not.quick}</excludedGroups>
              <forkCount>${quick.forks}</forkCount>
            </configuration>
          </execution>
          <!-- They measure time or use the whole machine: one at a time. -->
          <execution>
            <id>timed</id>
            <phase>integration-test</phase>
            <goals>
              <goal>test</goal>
            </goals>
            <configuration>
              <groups>timed</groups>
              <excludedGroups>${not.verified}</excludedGroups>
            </configuration>
          </execution>
          <!-- They take long enough that the optimizing compiler pays off. -->
          <execution>
            <id>slow</id>
            <phase>integration-test</phase>
            <goals>
              <goal>test</goal>
            </goals>
            <configuration>
              <groups>slow</groups>
              <excludedGroups>${not.verified}</excludedGroups>
              <forkCount>2</forkCount>
              <argLine>-XX:+UseSerialGC</argLine>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <!-- JDK 17 or newer, one version of everything on the class path. -->
      <plugin>
        <artifactId>maven-enforcer-plugin</artifactId>
        <executions>
          <execution>
            <id>ground</id>
            <goals>
              <goal>enforce</goal>
            </goals>
            <configuration>
              <rules>
                <requireJavaVersion>
                  <version>[17,)</version>
                </requireJavaVersion>
                <requireMavenVersion>
                  <version>[3.8,)</version>
                </requireMavenVersion>
                <requireUpperBoundDeps/>
                <banDuplicatePomDependencyVersions/>
              </rules>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <!-- The formatter: `mvn spotless:apply` writes, `mvn verify` checks before the slow tests. -->
      <plugin>
        <groupId>com.diffplug.spotless</groupId>
        <artifactId>spotless-maven-plugin</artifactId>
        <configuration>
          <java>
            <googleJavaFormat>
              <version>${google-java-format.version}</version>
            </googleJavaFormat>
            <removeUnusedImports/>
          </java>
        </configuration>
        <executions>
          <execution>
            <phase>prepare-package</phase>
            <goals>
              <goal>check</goal>
            </goals>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>

  <profiles>
    <!-- -Plong adds the tests with the tag `long`, as continuous integration does. So does -Dit.test=NAME. -->
    <profile>
      <id>long</id>
      <activation>
        <property>
          <name>it.test</name>
        </property>
      </activation>
      <properties>
        <not.verified/>
      </properties>
    </profile>
    <!-- -Dtest=NAME runs the test in the phase test, whatever its tags, in a usual JVM. -->
    <profile>
      <id>named-tests</id>
      <activation>
        <property>
          <name>test</name>
        </property>
      </activation>
      <properties>
        <not.quick/>
        <quick.forks>1</quick.forks>
        <argLine/>
      </properties>
      <build>
        <plugins>
          <plugin>
            <artifactId>maven-surefire-plugin</artifactId>
            <executions>
              <execution>
                <id>timed</id>
                <phase>none</phase>
              </execution>
              <execution>
                <id>slow</id>
                <phase>none</phase>
              </execution>
            </executions>
          </plugin>
        </plugins>
      </build>
    </profile>
  </profiles>
</project>
