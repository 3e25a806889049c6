<configuration>
  <!--
    Nothing is written about a restricted incident or run, which its id gives away (RestrictedIds).
    What stands before the tab says what the thread works for; it is searched too, and not written.
    A starter in the worker's process writes here too.
  -->
  <appender name="STDOUT" class="dev.tasuki.protocol.telemetry.ConciseAppender">
    <encoder>
      <pattern>%replace(%X{WorkflowId} %X{incident}\t%d{yyyy-MM-dd'T'HH:mm:ss.SSSXXX} %-5level %logger{24} %replace(%msg){'[\r\n]+',' | '}%n%ex){'(?si)\A(.*(INC-[0-9]{4}-R[0-9]|(:|%3A)0[a-z2-7]{9}(?![a-z0-9])).*|[^\t]*\t)', ''}%nopex</pattern>
    </encoder>
  </appender>
  <!-- The SDK logs each refused command with its words; those of an incident may be restricted. -->
  <appender name="REFUSALS" class="dev.tasuki.protocol.telemetry.ConciseAppender">
    <encoder>
      <pattern>%replace(%X{WorkflowId}\t%d{yyyy-MM-dd'T'HH:mm:ss.SSSXXX} %-5level %logger{24} %replace(%msg%n%ex){'(?s)(WorkflowType=.tasuki-incident\V*\R).*', '$1'}){'(?si)\A(.*(INC-[0-9]{4}-R[0-9]|(:|%3A)0[a-z2-7]{9}(?![a-z0-9])).*|[^\t]*\t)', ''}%nopex</pattern>
    </encoder>
  </appender>
  <logger name="io.temporal.internal.sync.WorkflowExecutionHandler" additivity="false">
    <appender-ref ref="REFUSALS"/>
  </logger>
  <!-- Polling says once, in one line, that Temporal is away; the pollers would say it every few seconds. -->
  <logger name="io.temporal.internal.worker.Poller" level="OFF"/>
  <logger name="io.temporal.internal.worker.BasePoller" level="OFF"/>
  <logger name="io.temporal.internal.worker.AsyncPoller" level="OFF"/>
  <!-- A step reports its own SSH errors, and the traces of this library contain what is sent. -->
  <logger name="org.apache.sshd" level="OFF"/>
  <logger name="io.temporal" level="WARN"/>
  <logger name="io.micronaut" level="WARN"/>
  <root level="INFO">
    <appender-ref ref="STDOUT"/>
  </root>
</configuration>
