<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>io.gavel</groupId>
    <artifactId>gavel</artifactId>
    <version>0.5.0-SNAPSHOT</version>
  </parent>
  <artifactId>test-support</artifactId>
  <description>What tests of several modules share: reference book, flows, golden scripts.</description>

  <properties>
    <jvm.compiler>-XX:TieredStopAtLevel=1</jvm.compiler>
  </properties>

  <dependencies>
    <dependency>
      <groupId>io.gavel</groupId>
      <artifactId>schema</artifactId>
    </dependency>
    <dependency>
      <groupId>org.junit.jupiter</groupId>
      <artifactId>junit-jupiter</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>org.awaitility</groupId>
      <artifactId>awaitility</artifactId>
      <scope>test</scope>
    </dependency>
  </dependencies>
</project>
