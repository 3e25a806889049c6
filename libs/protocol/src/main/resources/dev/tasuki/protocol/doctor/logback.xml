<!-- Of processes whose findings are what people read: log lines would stand between them. -->
<configuration>
  <root level="OFF"/>
</configuration>
