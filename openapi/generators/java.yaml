# Java 11 and newer on the JDK's own HTTP client, with Jackson.
generatorName: java
library: native
inputSpec: openapi/openapi.yaml
outputDir: target/clients/java
globalProperties: {apiDocs: false, modelDocs: false, apiTests: false, modelTests: false}
additionalProperties:
  groupId: com.example
  artifactId: jofka-client
  invokerPackage: com.example.jofka
  apiPackage: com.example.jofka.api
  modelPackage: com.example.jofka.model
  hideGenerationTimestamp: true
  # absent means null in this document, so that the library of that name is not needed
  openApiNullable: false
  # a list that was not set is left out, since an empty one selects nothing
  containerDefaultToNull: true
  useJakartaEe: true
  # one argument with named members in place of up to twenty
  useSingleRequestParameter: true
  # answers may gain members
  disallowAdditionalPropertiesIfNotPresent: false
  enumUnknownDefaultCase: true
