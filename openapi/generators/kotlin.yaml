# Kotlin on OkHttp, with Jackson.
generatorName: kotlin
inputSpec: openapi/openapi.yaml
outputDir: target/clients/kotlin
globalProperties: {apiDocs: false, modelDocs: false, apiTests: false, modelTests: false}
additionalProperties:
  packageName: com.example.jofka
  # the default, Moshi, reads every number in a key or a value as a Double
  serializationLibrary: jackson
  # operations with dryRun return nothing without it
  nullableReturnType: true
  enumUnknownDefaultCase: true
