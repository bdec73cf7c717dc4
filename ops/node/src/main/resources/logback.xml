<?xml version="1.0" encoding="UTF-8"?>
<!-- One line for each event, on standard output: the launcher or the service manager decides where it goes. -->
<configuration>
  <statusListener class="ch.qos.logback.core.status.NopStatusListener"/>
  <appender name="OUT" class="ch.qos.logback.core.ConsoleAppender">
    <encoder class="ch.qos.logback.core.encoder.LayoutWrappingEncoder">
      <layout class="io.craton.hsm.ops.node.logging.LogLayout"/>
      <charset>UTF-8</charset>
    </encoder>
  </appender>
  <appender name="RECENT" class="io.craton.hsm.ops.node.logging.RecentLogAppender"/>
  <logger name="io.craton" level="INFO"/>
  <!-- It warns at every attempt to reach a peer that is down; the status of the groups tells what matters of it. -->
  <logger name="org.apache.ratis.grpc.server" level="ERROR"/>
  <!-- Anyone could fill the log by disconnecting during a response. HttpsServer reports the failures of handlers. -->
  <logger name="io.javalin" level="OFF"/>
  <!-- These repeat what a malformed request contains. Its sender gets the error. -->
  <logger name="org.eclipse.jetty.http" level="ERROR"/>
  <logger name="org.eclipse.jetty.util.HostPort" level="ERROR"/>
  <root level="WARN">
    <appender-ref ref="OUT"/>
    <appender-ref ref="RECENT"/>
  </root>
</configuration>
