    <!--
      Connectors of API Drive's protocols, each for a kind of client that a firewall can then tell from others. Copy them into <Service> of
      conf/server.xml, leave out what you do not want, and set the node's
        APIDRIVE_PORT_PROTOCOLS=9991=sos-upload,9992=sos-download,3001=sos-blob
      or the whole of the node would answer on them too; APIDRIVE_PROTOCOLS=none takes the protocols off the other connectors. Without one name
      the address to serve on. The rest is as server.xml explains it. Tried by ops/tomcat/try.
    -->
    <Connector port="9991" address="127.0.0.1" protocol="org.apache.coyote.http11.Http11NioProtocol"
               maxThreads="50" minSpareThreads="2" acceptCount="200" maxConnections="2048"
               connectionTimeout="20000" keepAliveTimeout="20000" maxKeepAliveRequests="-1"
               maxSwallowSize="2097152" URIEncoding="UTF-8" rejectIllegalHeader="true"/>
    <Connector port="9992" address="127.0.0.1" protocol="org.apache.coyote.http11.Http11NioProtocol"
               maxThreads="100" minSpareThreads="2" acceptCount="200" maxConnections="8192"
               connectionTimeout="20000" keepAliveTimeout="20000" maxKeepAliveRequests="-1"
               maxSwallowSize="2097152" URIEncoding="UTF-8" rejectIllegalHeader="true"/>
    <Connector port="3001" address="127.0.0.1" protocol="org.apache.coyote.http11.Http11NioProtocol"
               maxThreads="100" minSpareThreads="2" acceptCount="200" maxConnections="2048"
               connectionTimeout="20000" keepAliveTimeout="20000" maxKeepAliveRequests="-1"
               maxSwallowSize="2097152" URIEncoding="UTF-8" rejectIllegalHeader="true"/>
