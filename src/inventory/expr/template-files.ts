/** The part of the Jinja engine that renders template files with holes. Only modules that load late import it. */
export {
  createFileInterpreter,
  inputsOf,
  listInputs,
  parseVariable,
  type FileFailure,
  type FileHost,
  type FileInterpreter,
  type Input,
  type Inputs,
  type NamedText,
  type ParsedFiles,
  type Segment,
  type Use,
} from '@inventory-script/jinja/files';
