<configuration>
  <appender name="OUT" class="ch.qos.logback.core.ConsoleAppender">
    <encoder><pattern>%d{HH:mm:ss.SSS} %-5level [%thread] %logger{24} - %msg%n</pattern></encoder>
  </appender>
  <logger name="org.apache.ratis" level="WARN"/>
  <logger name="io.craton.hsm" level="INFO"/>
  <root level="INFO"><appender-ref ref="OUT"/></root>
</configuration>
