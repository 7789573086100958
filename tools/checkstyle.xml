<?xml version="1.0"?>
<!DOCTYPE module PUBLIC "-//Checkstyle//DTD Checkstyle Configuration 1.3//EN"
    "https://checkstyle.org/dtds/configuration_1_3.dtd">
<!-- Lengths only: google-java-format owns the form, ErrorProne the mistakes. -->
<module name="Checker">
  <property name="severity" value="error"/>
  <property name="fileExtensions" value="java"/>
  <module name="FileLength">
    <property name="id" value="testLength"/>
    <property name="max" value="500"/>
  </module>
  <module name="SuppressionSingleFilter">
    <property name="id" value="testLength"/>
    <property name="files" value="^(?!.*[/\\]src[/\\]test[/\\]java[/\\])"/>
  </module>
  <module name="SuppressionSingleFilter">
    <property name="id" value="mainLength"/>
    <property name="files" value="[/\\]src[/\\]test[/\\]java[/\\]"/>
  </module>
  <module name="TreeWalker">
    <!-- FileLength counts every line. This counts those with code, so that nobody cuts a comment to make a file fit. -->
    <module name="RegexpSinglelineJava">
      <property name="id" value="mainLength"/>
      <property name="format" value="\S"/>
      <property name="ignoreComments" value="true"/>
      <property name="maximum" value="420"/>
      <property name="message" value="The file has more than 420 lines of code. Comments and blank lines do not count."/>
    </module>
    <module name="MethodLength">
      <property name="max" value="60"/>
    </module>
    <module name="ParameterNumber">
      <property name="max" value="8"/>
      <property name="ignoreOverriddenMethods" value="true"/>
      <property name="tokens" value="METHOD_DEF"/>
    </module>
  </module>
</module>
