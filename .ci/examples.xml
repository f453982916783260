<?xml version="1.0" encoding="UTF-8"?>
<!-- Lets one run of Maven build projects that stand alone, as those of users do. They see only what is installed. -->
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <groupId>example</groupId>
  <artifactId>examples</artifactId>
  <version>1</version>
  <packaging>pom</packaging>

  <modules>
    <module>../deploy/examples/bank</module>
    <module>../deploy/examples/embedded</module>
    <module>../deploy/examples/openapi</module>
    <module>../deploy/examples/seats</module>
    <module>../deploy/examples/shop</module>
    <module>../deploy/examples/orders</module>
  </modules>

  <profiles>
    <!-- Only the linter needs the peers of this benchmark. -->
    <profile>
      <id>lint</id>
      <modules>
        <module>../deploy/bench/counters</module>
      </modules>
    </profile>
  </profiles>
</project>
