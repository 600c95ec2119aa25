    <!--
      Separate ports for the SOS protocols, so that a firewall can treat their clients differently. Copy the connectors
      that you need into <Service> of conf/server.xml, and give the node this setting:
        APIDRIVE_PORT_PROTOCOLS=9991=sos-upload,9992=sos-download,3001=sos-blob
      Without it, these ports serve all routes. APIDRIVE_PROTOCOLS=none removes the protocols from the other ports.
      Add 300 MiB to the heap in systemd.conf for each connector.
      Without a proxy, set the address to listen on. server.xml explains the other attributes. Tested by ops/test/tomcat.
    -->
    <Connector port="9991" address="127.0.0.1" protocol="org.apache.coyote.http11.Http11NioProtocol"
               maxHttpRequestHeaderSize="32768" maxHttpResponseHeaderSize="40960" maxHeaderCount="1100"
               maxThreads="50" minSpareThreads="2" acceptCount="200" maxConnections="300"
               connectionTimeout="20000" keepAliveTimeout="20000" maxKeepAliveRequests="-1"
               URIEncoding="UTF-8"/>
    <Connector port="9992" address="127.0.0.1" protocol="org.apache.coyote.http11.Http11NioProtocol"
               maxHttpRequestHeaderSize="32768" maxHttpResponseHeaderSize="40960" maxHeaderCount="1100"
               maxThreads="100" minSpareThreads="2" acceptCount="200" maxConnections="300"
               connectionTimeout="20000" keepAliveTimeout="20000" maxKeepAliveRequests="-1"
               URIEncoding="UTF-8"/>
    <Connector port="3001" address="127.0.0.1" protocol="org.apache.coyote.http11.Http11NioProtocol"
               maxHttpRequestHeaderSize="32768" maxHttpResponseHeaderSize="40960" maxHeaderCount="1100"
               maxThreads="100" minSpareThreads="2" acceptCount="200" maxConnections="300"
               connectionTimeout="20000" keepAliveTimeout="20000" maxKeepAliveRequests="-1"
               URIEncoding="UTF-8"/>
