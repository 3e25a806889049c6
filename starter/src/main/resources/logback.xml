<configuration>
  <import class="ch.qos.logback.classic.encoder.PatternLayoutEncoder"/>
  <import class="dev.tasuki.protocol.telemetry.ConciseAppender"/>

  <!--
    Nothing is written about a restricted incident or run, which its id gives away (RestrictedIds).
    What stands before the tab says what the thread works for; it is searched too, and not written.
  -->
  <appender name="STDERR" class="ConciseAppender">
    <target>System.err</target>
    <encoder class="PatternLayoutEncoder">
      <pattern>%replace(%X{WorkflowId} %X{incident}\t%d{yyyy-MM-dd'T'HH:mm:ss.SSSXXX} %-5level %logger{0} %replace(%msg){'[\r\n]+',' | '}%n%ex{12}){'(?si)\A(.*(INC-[0-9]{4}-R[0-9]|(:|%3A)0[a-z2-7]{9}(?![a-z0-9])).*|[^\t]*\t)', ''}%nopex</pattern>
    </encoder>
  </appender>

  <!-- Temporal away is said once per request by us, not with a stack trace per attempt. -->
  <logger name="io.temporal" level="ERROR"/>
  <logger name="io.grpc" level="ERROR"/>
  <root level="INFO">
    <appender-ref ref="STDERR"/>
  </root>
</configuration>
