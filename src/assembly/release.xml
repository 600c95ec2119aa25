<?xml version="1.0" encoding="UTF-8"?>
<!-- The release archive. Except for bin/apidrive, files have the same paths as in a clone, so that the commands and
     links of the documentation work in both. Modes are fixed, so that they do not depend on the umask. -->
<assembly xmlns="http://maven.apache.org/ASSEMBLY/2.2.0">
  <id>release</id>
  <formats>
    <format>tar.gz</format>
  </formats>
  <baseDirectory>apidrive-${project.version}</baseDirectory>
  <files>
    <file>
      <source>ops/apidrive</source>
      <outputDirectory>bin</outputDirectory>
      <fileMode>0755</fileMode>
    </file>
    <file>
      <source>${project.build.directory}/apidrive.war</source>
      <outputDirectory>target</outputDirectory>
      <fileMode>0644</fileMode>
    </file>
    <file>
      <source>README.md</source>
      <fileMode>0644</fileMode>
    </file>
    <file>
      <source>LICENSE</source>
      <fileMode>0644</fileMode>
    </file>
  </files>
  <fileSets>
    <fileSet>
      <directory>src/site</directory>
      <includes>
        <include>markdown/</include>
        <include>resources/</include>
      </includes>
      <fileMode>0644</fileMode>
      <directoryMode>0755</directoryMode>
    </fileSet>
    <fileSet>  <!-- sample configuration -->
      <directory>ops</directory>
      <includes>
        <include>%regex[.*\.(conf|ini|json|logrotate|md|properties|service|sql|xml|ya?ml)]</include>
        <include>container/Containerfile</include>
      </includes>
      <excludes>
        <exclude>**/secrets/</exclude>
        <exclude>test/</exclude>
      </excludes>
      <fileMode>0644</fileMode>
      <directoryMode>0755</directoryMode>
    </fileSet>
    <fileSet>  <!-- scripts for operators -->
      <directory>ops</directory>
      <includes>
        <include>%regex[(backup|failover|spread)/[a-z-]+]</include>
        <include>container/*.sh</include>
      </includes>
      <excludes>
        <exclude>test/</exclude>
      </excludes>
      <fileMode>0755</fileMode>
      <directoryMode>0755</directoryMode>
    </fileSet>
  </fileSets>
</assembly>
