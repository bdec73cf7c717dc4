<?xml version="1.0" encoding="UTF-8"?>
<!-- One line for each event, on standard output: the launcher or the service manager decides where it goes. -->
<configuration>
  <statusListener class="ch.qos.logback.core.status.NopStatusListener"/>
  <property name="prefix.plain" value="%d{yyyy-MM-dd'T'HH:mm:ss.SSSXXX, UTC} %-5level %logger{24}"/>
  <!-- systemd's journal records the time itself, and takes the priority from a prefix (sd-daemon(3)). -->
  <property name="prefix.journal"
            value="&lt;%replace(%replace(%replace(%level){'ERROR', '3'}){'WARN', '4'}){'[A-Z]+', '6'}&gt;%logger{24}"/>
  <appender name="OUT" class="ch.qos.logback.core.ConsoleAppender">
    <encoder>
      <pattern>${prefix.${craton.log-format:-plain}} [%thread] %replace(%msg){'[\r\n]+', ' | '}%n%ex</pattern>
    </encoder>
  </appender>
  <appender name="RECENT" class="io.craton.hsm.ops.node.RecentLogAppender"/>
  <logger name="io.craton" level="INFO"/>
  <!-- It warns at every attempt to reach a peer that is down; the status of the groups tells what matters of it. -->
  <logger name="org.apache.ratis.grpc.server" level="ERROR"/>
  <root level="WARN">
    <appender-ref ref="OUT"/>
    <appender-ref ref="RECENT"/>
  </root>
</configuration>
