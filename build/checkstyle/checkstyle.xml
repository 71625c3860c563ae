<?xml version="1.0"?>
<!DOCTYPE module PUBLIC "-//Checkstyle//DTD Checkstyle Configuration 1.3//EN" "https://checkstyle.org/dtds/configuration_1_3.dtd">
<!-- What the formatter and the compiler can't see: Javadoc on the public face, no debris, files of a readable size. -->
<module name="Checker">
  <property name="severity" value="error"/>
  <module name="BeforeExecutionExclusionFileFilter">
    <property name="fileNamePattern" value="module-info\.java$"/>
  </module>
  <module name="SuppressWarningsFilter"/>
  <module name="FileLength">
    <property name="max" value="600"/>
  </module>
  <!-- Its constructors and its nested builder are released, and can neither go nor move. -->
  <module name="SuppressionSingleFilter">
    <property name="checks" value="FileLength"/>
    <property name="files" value="LedgerEntry\.java$"/>
  </module>
  <module name="NewlineAtEndOfFile"/>
  <module name="RegexpSingleline">
    <property name="format" value="\b(TODO|FIXME|XXX)\b"/>
    <property name="message" value="Open work belongs in an issue, not in the code."/>
  </module>
  <module name="SuppressionSingleFilter">
    <property name="files" value="[/\\]src[/\\]test[/\\]"/>
    <property name="checks" value="MissingJavadocType|JavadocPackage"/>
  </module>
  <module name="JavadocPackage"/>
  <module name="TreeWalker">
    <module name="SuppressWarningsHolder"/>
    <module name="MissingJavadocType">
      <property name="scope" value="public"/>
    </module>
    <module name="AvoidStarImport"/>
    <module name="UnusedImports"/>
    <module name="EmptyCatchBlock"/>
    <module name="MethodLength">
      <property name="max" value="80"/>
    </module>
    <module name="IllegalType">
      <property name="illegalClassNames" value="java.util.Vector,java.util.Hashtable"/>
    </module>
    <module name="Regexp">
      <property name="format" value="\.printStackTrace\(\)"/>
      <property name="illegalPattern" value="true"/>
      <property name="message" value="Throw, or log with the cause."/>
    </module>
  </module>
</module>
