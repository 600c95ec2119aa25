<?xml version="1.0" encoding="UTF-8"?>
<!DOCTYPE Configure PUBLIC "-//Jetty//Configure//EN" "https://jetty.org/configure_10_0.dtd">
<!-- Only Jetty reads this file. Without it, Jetty refuses paths with %25, %2F or //,
     even if the connector's uriCompliance allows them. -->
<Configure class="org.eclipse.jetty.ee10.webapp.WebAppContext">
  <Get name="servletHandler">
    <Set name="decodeAmbiguousURIs">true</Set>
    <!-- This cache would keep the last 1,024 paths that clients have sent: up to 64 MB. -->
    <Set name="filterChainsCached">false</Set>
  </Get>
</Configure>
