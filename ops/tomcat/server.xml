<?xml version="1.0" encoding="UTF-8"?>
<!--
  Tomcat 10.1 or newer for API Drive alone. Copy to conf/server.xml; the WAR is webapps/ROOT.war, its database
  conf/Catalina/localhost/ROOT.xml (context.xml beside this file). Tested by ops/test/tomcat.

  No RemoteIpValve: the node itself finds the client behind the proxies that APIDRIVE_TRUSTED_PROXIES names.
  No access log: ops/nginx writes one that omits chunk ids, because an id is enough to fetch a chunk.
-->
<Server port="-1"><!-- no shutdown port: stop it with SIGTERM -->
  <Listener className="org.apache.catalina.core.JreMemoryLeakPreventionListener"/>
  <Listener className="org.apache.catalina.core.ThreadLocalLeakPreventionListener"/>
  <Service name="Catalina">
    <!-- For use behind nginx. Without a proxy, set the address to listen on.
         keepAliveTimeout: a proxy must close idle connections sooner than these 20 s; ops/nginx does after 15 s.
         connectionTimeout: limits a pause in the header; after the header, the node allows 10 minutes.
         bindOnInit: the port opens only when the WAR is ready; until then nginx uses another WAR.
         maxHttp...HeaderSize, maxHeaderCount: room for a long path and all metadata of a file, percent-encoded.
         maxConnections: with such a header a connection takes 0.5 MiB, so these fit into half of the 2 GiB of heap that
           systemd.conf sets. Change both together. Further connections wait; ops/nginx lets one address use 1,500.
         encodedSolidusHandling: file paths may contain %2F for a slash.
         encodedReverseSolidusHandling: names may contain a backslash (%5C). Never set allowBackslash, which makes it a slash.
         relaxedPathChars: the desktop sync app sends [ and ] without percent-encoding.
         continueResponseTiming: a client that expects 100-continue is refused before it sends its file. -->
    <Connector port="8080" address="127.0.0.1" protocol="org.apache.coyote.http11.Http11NioProtocol"
               maxHttpRequestHeaderSize="32768" maxHttpResponseHeaderSize="40960" maxHeaderCount="1100"
               maxThreads="200" minSpareThreads="8" bindOnInit="false" acceptCount="1024" maxConnections="2000"
               connectionTimeout="20000" keepAliveTimeout="20000" maxKeepAliveRequests="-1" continueResponseTiming="onRead"
               URIEncoding="UTF-8" encodedSolidusHandling="passthrough"
               encodedReverseSolidusHandling="passthrough" relaxedPathChars="[]"/>
    <Engine name="Catalina" defaultHost="localhost">
      <!-- The WAR is deployed once, at startup. -->
      <Host name="localhost" appBase="webapps" unpackWARs="true" autoDeploy="false" deployOnStartup="true">
        <Valve className="org.apache.catalina.valves.ErrorReportValve" showReport="false" showServerInfo="false"/>
      </Host>
    </Engine>
  </Service>
</Server>
