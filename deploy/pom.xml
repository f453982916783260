<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>folkmoot</groupId>
    <artifactId>folkmoot</artifactId>
    <version>0.1.0-SNAPSHOT</version>
  </parent>
  <artifactId>folkmoot-deploy</artifactId>
  <name>Folkmoot deploy: how it is run</name>

  <dependencies>
    <dependency>
      <groupId>folkmoot</groupId>
      <artifactId>folkmoot-node</artifactId>
    </dependency>
    <dependency>
      <groupId>info.picocli</groupId>
      <artifactId>picocli</artifactId>
    </dependency>
    <dependency>
      <groupId>com.fasterxml.jackson.core</groupId>
      <artifactId>jackson-databind</artifactId>
    </dependency>
    <!-- Which of its native libraries RocksDB would load here: asked when the distribution is made. -->
    <dependency>
      <groupId>org.rocksdb</groupId>
      <artifactId>rocksdbjni</artifactId>
    </dependency>
    <dependency>
      <groupId>org.yaml</groupId>
      <artifactId>snakeyaml</artifactId>
    </dependency>
    <dependency>
      <groupId>io.fabric8</groupId>
      <artifactId>kubernetes-model-apps</artifactId>
    </dependency>
    <dependency>
      <groupId>io.fabric8</groupId>
      <artifactId>kubernetes-model-networking</artifactId>
    </dependency>
    <dependency>
      <groupId>io.fabric8</groupId>
      <artifactId>kubernetes-model-policy</artifactId>
    </dependency>
    <dependency>
      <groupId>com.microsoft.playwright</groupId>
      <artifactId>playwright</artifactId>
    </dependency>
    <dependency>
      <groupId>com.deque.html.axe-core</groupId>
      <artifactId>playwright</artifactId>
    </dependency>
  </dependencies>

  <properties>
    <!-- When this build began, for the launcher: what is newer than that is not in the distribution. -->
    <maven.build.timestamp.format>yyyy-MM-dd'T'HH:mm:ss.SSS'Z'</maven.build.timestamp.format>
    <build.began>${maven.build.timestamp}</build.began>
  </properties>

  <build>
    <plugins>
      <plugin>
        <artifactId>maven-jar-plugin</artifactId>
        <configuration>
          <archive>
            <manifest>
              <mainClass>folkmoot.deploy.Moot</mainClass>
            </manifest>
          </archive>
        </configuration>
      </plugin>
      <!-- target/folkmoot: launchers, jars, RocksDB's libraries, settings, files for other tools, class-data archives. -->
      <plugin>
        <groupId>org.codehaus.mojo</groupId>
        <artifactId>exec-maven-plugin</artifactId>
        <executions>
          <execution>
            <id>distribution</id>
            <phase>package</phase>
            <goals>
              <goal>exec</goal>
            </goals>
            <configuration>
              <executable>${java.home}/bin/java</executable>
              <arguments>
                <argument>-XX:TieredStopAtLevel=1</argument>
                <argument>-XX:+UseSerialGC</argument>
                <argument>-classpath</argument>
                <classpath/>
                <argument>folkmoot.deploy.distribution.Distribution</argument>
                <argument>${project.build.directory}/folkmoot</argument>
                <argument>${project.basedir}/src/main/dist</argument>
                <argument>${project.basedir}/../LICENSE</argument>
                <argument>${project.build.outputDirectory}</argument>
                <argument>${project.build.directory}/${project.build.finalName}.jar</argument>
                <argument>${build.began}</argument>
              </arguments>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <!-- target/folkmoot-VERSION.tar.gz: the same without what holds for this machine only. -->
      <plugin>
        <artifactId>maven-assembly-plugin</artifactId>
        <executions>
          <execution>
            <id>archive</id>
            <phase>package</phase>
            <goals>
              <goal>single</goal>
            </goals>
            <configuration>
              <finalName>folkmoot-${project.version}</finalName>
              <appendAssemblyId>false</appendAssemblyId>
              <attach>false</attach>
              <tarLongFileMode>posix</tarLongFileMode>
              <descriptors>
                <descriptor>src/main/assembly/archive.xml</descriptor>
              </descriptors>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <!-- *IT: end to end, real nodes from the distribution that `package` made. -->
      <plugin>
        <artifactId>maven-failsafe-plugin</artifactId>
        <configuration>
          <systemPropertyVariables>
            <moot.launcher>${project.basedir}/moot</moot.launcher>
            <moot.distribution>${project.build.directory}/folkmoot</moot.distribution>
            <moot.archive>${project.build.directory}/folkmoot-${project.version}.tar.gz</moot.archive>
          </systemPropertyVariables>
          <excludes>
            <!-- Takes over a minute, for data that only the first release writes: -Dit.test names it. -->
            <exclude>**/LostDiskUpgradeIT.java</exclude>
            <!-- These take about ten minutes together: the profile `long` runs them. -->
            <exclude>**/AbsentIT.java</exclude>
            <exclude>**/BackupIT.java</exclude>
            <exclude>**/Access*IT.java</exclude>
            <exclude>**/BrokenPromiseIT.java</exclude>
            <exclude>**/ClientRulesIT.java</exclude>
            <exclude>**/ClientsIT.java</exclude>
            <exclude>**/DashboardIT.java</exclude>
            <exclude>**/MembershipIT.java</exclude>
            <exclude>**/MonitoringIT.java</exclude>
            <exclude>**/NothingLostIT.java</exclude>
            <exclude>**/RollbackIT.java</exclude>
            <exclude>**/ServicesIT.java</exclude>
            <exclude>**/TlsIT.java</exclude>
            <exclude>**/UpgradeIT.java</exclude>
          </excludes>
        </configuration>
        <executions>
          <!-- Each starts clusters that use the whole machine: one at a time. -->
          <execution>
            <goals>
              <goal>integration-test</goal>
              <goal>verify</goal>
            </goals>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>

  <profiles>
    <!-- Adds the long end-to-end tests. Continuous integration uses it. -->
    <profile>
      <id>long</id>
      <build>
        <plugins>
          <plugin>
            <artifactId>maven-failsafe-plugin</artifactId>
            <configuration>
              <excludes combine.self="override">
                <exclude>**/LostDiskUpgradeIT.java</exclude>
              </excludes>
            </configuration>
          </plugin>
        </plugins>
      </build>
    </profile>
  </profiles>
</project>
