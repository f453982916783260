<configuration>
  <!-- Known once the settings are read. -->
  <property scope="context" name="nodeId" value="-"/>
  <appender name="console" class="ch.qos.logback.core.ConsoleAppender">
    <target>${moot.log.target:-System.out}</target>
    <encoder>
      <!--
        Messages and exceptions may quote a user. So that none forges a line, the inner replacement
        turns control characters into question marks, and the outer one indents all further lines.
      -->
      <pattern>%date{ISO8601} %-5level %property{nodeId} %logger{24} %replace(%replace(%msg%replace( entity=%X{entityType}/%X{entityId}){'^ entity=/$', ''}%replace( trace=%X{traceId}){' trace=$', ''}%replace( request=%X{requestId}){' request=$', ''}%n%ex){'(?!\r?\n|\t)[\p{Cc}\p{Zl}\p{Zp}]', '?'}){'\n(?=[^\t])', '$0&#9;'}%nopex</pattern>
    </encoder>
  </appender>
  <logger name="org.apache.pekko" level="WARN"/>
  <!-- A port that is taken is said in one line by the node. -->
  <logger name="org.apache.pekko.io.TcpListener" level="OFF"/>
  <!-- Each attempt to reach a node that is down, every two seconds: who is unreachable is said once. -->
  <logger name="org.apache.pekko.stream.Materializer" level="ERROR"/>
  <!-- At DEBUG, it logs the session token of an archive. -->
  <logger name="software.amazon.awssdk" level="INFO"/>
  <root level="INFO">
    <appender-ref ref="console"/>
  </root>
</configuration>
