<!-- This artifact has always brought Logback, which logs at DEBUG without such a file. -->
<configuration>
  <appender name="console" class="ch.qos.logback.core.ConsoleAppender">
    <encoder>
      <pattern>%date{ISO8601} %-5level %logger{24} %msg%n</pattern>
    </encoder>
  </appender>
  <logger name="org.apache.pekko" level="WARN"/>
  <root level="INFO">
    <appender-ref ref="console"/>
  </root>
</configuration>
