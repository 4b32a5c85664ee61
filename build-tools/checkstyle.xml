<?xml version="1.0"?>
<!DOCTYPE module PUBLIC "-//Checkstyle//DTD Checkstyle Configuration 1.3//EN"
  "https://checkstyle.org/dtds/configuration_1_3.dtd">
<!-- The formatter check: Aeron's layout (braces on their own line, four spaces, 120 columns), and a ceiling on size. -->
<module name="Checker">
  <property name="charset" value="UTF-8"/>
  <module name="NewlineAtEndOfFile"/>
  <module name="FileTabCharacter"/>
  <module name="LineLength">
    <property name="max" value="120"/>
    <property name="fileExtensions" value="java"/>
  </module>
  <module name="RegexpSingleline">
    <property name="format" value="\s+$"/>
    <property name="message" value="trailing space"/>
    <property name="fileExtensions" value="java"/>
  </module>
  <module name="RegexpMultiline">
    <property name="format" value="\n\n\n"/>
    <property name="message" value="two blank lines in a row"/>
    <property name="fileExtensions" value="java"/>
  </module>
  <module name="SuppressWarningsFilter"/>
  <!-- Only the engine's main code is held to short conditions so far. -->
  <module name="SuppressionSingleFilter">
    <property name="id" value="longCondition"/>
    <property name="files" value="^(?!.*[/\\]main[/\\]java[/\\]io[/\\]gavel[/\\]engine[/\\])"/>
  </module>
  <module name="TreeWalker">
    <module name="SuppressWarningsHolder"/>
    <module name="LeftCurly">
      <property name="option" value="nl"/>
    </module>
    <module name="RightCurly">
      <property name="option" value="alone"/>
    </module>
    <module name="NeedBraces"/>
    <module name="AvoidStarImport">
      <property name="excludes" value="io.gavel.schema"/>
      <property name="allowStaticMemberImports" value="true"/>
    </module>
    <module name="UnusedImports"/>
    <module name="RedundantImport"/>
    <module name="ModifierOrder"/>
    <module name="OneStatementPerLine"/>
    <module name="UpperEll"/>
    <module name="ArrayTypeStyle"/>
    <module name="EmptyStatement"/>
    <module name="EqualsHashCode"/>
    <module name="FinalLocalVariable">
      <property name="tokens" value="VARIABLE_DEF"/>
      <property name="validateEnhancedForLoopVariable" value="true"/>
    </module>
    <module name="WhitespaceAround">
      <property name="allowEmptyLambdas" value="true"/>
      <property name="allowEmptyMethods" value="true"/>
      <property name="allowEmptyConstructors" value="true"/>
      <property name="allowEmptyTypes" value="true"/>
      <property name="tokens" value="ASSIGN,BAND,BOR,BXOR,COLON,DIV,EQUAL,GE,GT,LAND,LE,LITERAL_CATCH,LITERAL_ELSE,LITERAL_FOR,LITERAL_IF,LITERAL_RETURN,LITERAL_SYNCHRONIZED,LITERAL_TRY,LITERAL_WHILE,LOR,LT,MINUS,MINUS_ASSIGN,MOD,NOT_EQUAL,PLUS,PLUS_ASSIGN,QUESTION,SL,SR,STAR,LAMBDA"/>
    </module>
    <module name="WhitespaceAfter">
      <property name="tokens" value="COMMA,SEMI,LITERAL_IF,LITERAL_ELSE,LITERAL_WHILE,LITERAL_DO,LITERAL_FOR,LITERAL_FINALLY"/>
    </module>
    <module name="NoWhitespaceBefore"/>
    <module name="MethodLength">
      <property name="max" value="80"/>
    </module>
    <module name="ParameterNumber">
      <property name="max" value="10"/>
      <property name="tokens" value="METHOD_DEF,CTOR_DEF"/>
    </module>
    <!-- A condition of five terms needs a name for some of them. This counts the && and || of a whole statement. -->
    <module name="DescendantToken">
      <property name="id" value="longCondition"/>
      <property name="tokens" value="EXPR"/>
      <property name="limitedTokens" value="LAND,LOR"/>
      <property name="sumTokenCounts" value="true"/>
      <property name="maximumNumber" value="3"/>
      <property name="maximumMessage" value="{0} times &amp;&amp; or || in one statement, expected at most {1}: name a part of it"/>
    </module>
    <module name="MissingJavadocType">
      <property name="scope" value="public"/>
    </module>
  </module>
</module>
