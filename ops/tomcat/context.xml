<?xml version="1.0" encoding="UTF-8"?>
<!--
  API Drive in Tomcat 10.1 or newer with its database from JNDI. Copy to conf/Catalina/localhost/ROOT.xml beside
  webapps/ROOT.war (or to apidrive.xml beside apidrive.war, for the path /apidrive), put the passwords in, and let only
  Tomcat's user read it. The driver comes with the WAR. Tested by ops/test/tomcat.
  The node also needs a folder for its keys, APIDRIVE_DATA: see systemd.conf.

  jdbc/apidrive        the node's connections; maxTotal must be at least APIDRIVE_POOL (default 12)
  jdbc/apidrive-owner  migrates the tables at startup; leave it out if a DBA runs the migrations
-->
<Context>
  <Resource name="jdbc/apidrive" auth="Container" type="javax.sql.DataSource" driverClassName="org.postgresql.Driver"
            url="jdbc:postgresql://127.0.0.1:5432/apidrive?ApplicationName=apidrive&amp;connectTimeout=5&amp;socketTimeout=90&amp;tcpKeepAlive=true&amp;prepareThreshold=1&amp;logServerErrorDetail=false"
            username="apidrive" password="RUNNER_PASSWORD"
            maxTotal="12" maxIdle="12" minIdle="2" maxWaitMillis="5000" testOnBorrow="true" validationQueryTimeout="5"/>
  <Resource name="jdbc/apidrive-owner" auth="Container" type="javax.sql.DataSource" driverClassName="org.postgresql.Driver"
            url="jdbc:postgresql://127.0.0.1:5432/apidrive?ApplicationName=apidrive-owner&amp;connectTimeout=5&amp;tcpKeepAlive=true"
            username="apidrive_owner" password="OWNER_PASSWORD" maxTotal="2" maxIdle="0"/>
</Context>
