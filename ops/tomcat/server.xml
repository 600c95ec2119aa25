<?xml version="1.0" encoding="UTF-8"?>
<!--
  Tomcat 10.1 or newer for API Drive alone. Copy to conf/server.xml; the WAR is webapps/ROOT.war, its database
  conf/Catalina/localhost/ROOT.xml (context.xml beside this file). Tried by ops/tomcat/try.

  No RemoteIpValve: the node itself finds the client behind the proxies that APIDRIVE_TRUSTED_PROXIES names.
  No access log: ops/nginx writes one, without the ids of chunks, which are all that it takes to fetch them.
-->
<Server port="-1"><!-- no shutdown port: stop it by SIGTERM -->
  <Listener className="org.apache.catalina.core.JreMemoryLeakPreventionListener"/>
  <Listener className="org.apache.catalina.core.ThreadLocalLeakPreventionListener"/>
  <Service name="Catalina">
    <!-- nginx stands in front; without one name the address to serve on. What stands in front must close an idle
         connection before Tomcat does at 20 s, as ops/nginx does at 15 s. A body that is refused is read on for 2 MiB at
         most, so that its sender sees the answer. bindOnInit="false": connections are accepted when the WAR is ready, so that nginx
         sends requests to another WAR until then. encodedSolidusHandling="passthrough": paths of files may have %2F for a slash.
         continueResponseTiming="onRead": a client that asks first gets a refusal before it sends its file. -->
    <Connector port="8080" address="127.0.0.1" protocol="org.apache.coyote.http11.Http11NioProtocol"
               maxThreads="200" minSpareThreads="8" bindOnInit="false" acceptCount="200" maxConnections="8192"
               connectionTimeout="20000" keepAliveTimeout="20000" maxKeepAliveRequests="-1" continueResponseTiming="onRead"
               maxSwallowSize="2097152" URIEncoding="UTF-8" rejectIllegalHeader="true" encodedSolidusHandling="passthrough"/>
    <Engine name="Catalina" defaultHost="localhost">
      <!-- The WAR is deployed at the start and left alone. -->
      <Host name="localhost" appBase="webapps" unpackWARs="true" autoDeploy="false" deployOnStartup="true">
        <Valve className="org.apache.catalina.valves.ErrorReportValve" showReport="false" showServerInfo="false"/>
      </Host>
    </Engine>
  </Service>
</Server>
