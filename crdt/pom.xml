<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>folkmoot</groupId>
    <artifactId>folkmoot</artifactId>
    <version>1.1.0</version>
  </parent>
  <artifactId>folkmoot-crdt</artifactId>
  <name>Folkmoot crdt: values that merge</name>

  <properties>
    <slow.argLine>${computing.argLine}</slow.argLine>
  </properties>

  <dependencies>
    <dependency>
      <groupId>folkmoot</groupId>
      <artifactId>folkmoot-protocol</artifactId>
    </dependency>
    <dependency>
      <groupId>org.apache.pekko</groupId>
      <artifactId>pekko-distributed-data_${scala.binary}</artifactId>
    </dependency>
    <dependency>
      <groupId>folkmoot</groupId>
      <artifactId>folkmoot-checker</artifactId>
      <scope>test</scope>
    </dependency>
  </dependencies>
</project>
