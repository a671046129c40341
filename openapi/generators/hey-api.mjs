// Hey API's client on fetch. Node.js needs the extension in imports; bundlers accept it.
export default {
  input: './openapi/openapi.yaml',
  output: { path: 'hey-api', module: { extension: '.js' } },
};
