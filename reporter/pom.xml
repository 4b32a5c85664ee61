<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>io.gavel</groupId>
    <artifactId>gavel</artifactId>
    <version>0.3.0-SNAPSHOT</version>
  </parent>
  <artifactId>reporter</artifactId>
  <description>What comes after the trade: statements, settlement, tax, compliance, and the export to Kafka.</description>

  <properties>
    <jvm.compiler>-XX:TieredStopAtLevel=1</jvm.compiler>
  </properties>

  <dependencies>
    <dependency>
      <groupId>io.gavel</groupId>
      <artifactId>client-gateway</artifactId>
    </dependency>
    <dependency>
      <groupId>org.apache.kafka</groupId>
      <artifactId>kafka-clients</artifactId>
    </dependency>
    <dependency>
      <groupId>de.siegmar</groupId>
      <artifactId>fastcsv</artifactId>
    </dependency>
    <dependency>
      <groupId>io.gavel</groupId>
      <artifactId>test-support</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>io.gavel</groupId>
      <artifactId>cluster-node</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>io.gavel</groupId>
      <artifactId>cluster-node</artifactId>
      <type>test-jar</type>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>io.gavel</groupId>
      <artifactId>event-stream</artifactId>
      <type>test-jar</type>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>com.networknt</groupId>
      <artifactId>json-schema-validator</artifactId>
      <scope>test</scope>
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
