/** The JSON of `explain`, as `docs/json.md` describes it. */
import type { GapJson } from '../../analysis/playbooks/gap-messages.js';

/** JSON text that is embedded unchanged in other JSON, so that numbers keep every digit. */
export interface RawJson {
  readonly raw: string;
}

/** A script or plugin gives a value no line. */
export interface PlaceJson {
  readonly file: string | null;
  readonly line: number | null;
  readonly column: number | null;
}

export interface OriginJson {
  readonly place: PlaceJson;
  readonly layer: {
    readonly kind: string;
    readonly name: string | undefined;
    readonly order?: number | bigint | undefined;
  };
  readonly upstreams?: readonly UpstreamJson[];
  readonly records?: readonly RecordJson[] | undefined;
}

export interface UpstreamJson {
  readonly export: string;
  readonly depth: number;
  readonly place: PlaceJson;
  readonly declared: boolean;
  readonly state: {
    readonly place: string;
    readonly serial: number | null;
    readonly time: string | null;
    readonly user: string | null;
    readonly status: string;
  } | null;
}

export interface RecordJson {
  readonly source: string;
  readonly field: string;
  readonly from: string;
  readonly id: string | number;
  readonly place: PlaceJson;
}

export interface LoserJson extends OriginJson {
  readonly value?: RawJson | undefined;
  readonly reason: string;
  readonly rule?: string;
  readonly why?: string;
}

/** A field of a transport that the host does not get. */
export interface DroppedJson extends OriginJson {
  readonly value: RawJson;
  readonly remover: OriginJson;
}

export interface LeafJson {
  readonly path: RawJson;
  readonly value?: RawJson | undefined;
  readonly winners: readonly OriginJson[];
  readonly possible_winners?: readonly OriginJson[] | undefined;
  readonly carrier?: string | undefined;
  readonly remover?: OriginJson | undefined;
  readonly losers?: readonly LoserJson[] | undefined;
  readonly evaluations?: readonly (EvaluationJson & { readonly play: PlayJson | null })[];
}

/** It has `host` for one host, and `hosts` for a set. */
export interface LeavesJson {
  readonly host?: string;
  readonly hosts?: readonly string[];
  readonly leaves: readonly LeafJson[];
  readonly dropped?: readonly DroppedJson[];
}

export interface EvaluationJson {
  readonly status: 'known' | 'unknown' | 'secret' | 'omitted';
  readonly value?: RawJson | undefined;
  readonly obstacles?: readonly { readonly kind: string; readonly message: string }[];
  readonly notes: readonly string[];
  readonly reads?: readonly TemplateReadJson[] | undefined;
}

export interface TemplateReadJson {
  readonly path: string;
  readonly host?: string | undefined;
  readonly kind: string;
  readonly value?: RawJson | undefined;
  readonly winners?: readonly OriginJson[];
  readonly evaluation?: EvaluationJson | undefined;
}

export interface PlayJson {
  readonly name: string | null;
  readonly place: PlaceJson;
}

export interface ViewerJson extends PlayJson {
  readonly service?: string | undefined;
  readonly role?: string | undefined;
  readonly playbook?: string;
  readonly certain: boolean;
}

export interface PossibleJson {
  readonly kind: string;
  readonly place: PlaceJson;
  readonly value?: RawJson | undefined;
  readonly why: string;
}

/** What some plays see alike. */
export interface SeenJson extends Pick<LeavesJson, 'leaves'> {
  readonly seen_by: readonly ViewerJson[];
  readonly possible_values: readonly PossibleJson[];
  readonly reads: readonly {
    readonly place: PlaceJson;
    readonly through: string | undefined;
    readonly assumed?: true;
    readonly may_mean_other_host?: true;
    readonly evaluation: EvaluationJson | undefined;
  }[];
  readonly more_reads: boolean;
}

/** A variable that the connection plugin takes in place of the explained one. */
export interface AliasJson extends OriginJson {
  readonly variable: string;
  readonly connection: string;
  readonly value: RawJson;
  readonly play: PlayJson | null;
}

/** What plays add to the document of one host. */
export interface PlaysJson {
  readonly preferred_aliases?: readonly AliasJson[];
  readonly plays?: readonly SeenJson[];
  readonly other_plays?: number;
  readonly set_elsewhere?: readonly PlaceJson[];
  readonly replaced_by_plays?: readonly string[];
  readonly added_by_playbook_folders?: readonly string[];
  readonly no_playbooks?: true;
  readonly unread?: readonly GapJson[];
}

/** What the whole project adds to the document of all hosts. */
export interface ProjectJson extends Pick<PlaysJson, 'no_playbooks' | 'unread'> {
  readonly definitions?: readonly (OriginJson & {
    readonly value?: RawJson | undefined;
    readonly in_sets: boolean;
    readonly certain: boolean;
  })[];
  readonly reads?: readonly {
    readonly place: PlaceJson;
    readonly how: string;
    readonly certain: boolean;
  }[];
}

/** `explain HOST [PATH] --against OTHER`. Each `hosts` and `sides` has HOST first. */
export interface ComparisonJson extends PlaysJson {
  readonly hosts: readonly {
    readonly name: string;
    readonly environment: string | undefined;
    readonly groups: readonly string[];
    readonly plays: readonly RunJson[];
    readonly roles: readonly RunJson[];
    readonly unread_files: readonly string[];
  }[];
  readonly variables: readonly {
    readonly path: string;
    readonly status: string;
    readonly sides: readonly ComparedJson[];
    readonly causes: readonly string[] | undefined;
  }[];
}

export interface RunJson extends PlayJson {
  readonly certain: boolean;
  readonly other_may_run: boolean;
}

export type ComparedJson = Pick<LeafJson, 'value' | 'winners' | 'remover'> & {
  readonly certain: boolean;
  readonly evaluation?: EvaluationJson | undefined;
};

/** The hosts of one environment whose values look the same, and come from the same places. */
export interface ValueSetJson extends LeavesJson {
  readonly status: 'known' | 'secret' | 'unknown' | 'unset';
  readonly value?: RawJson | undefined;
  readonly value_id?: number | undefined;
  readonly certain: boolean;
}

/** `explain --recursive VARIABLE`. */
export interface EnvironmentValuesJson extends Pick<ProjectJson, 'definitions'> {
  readonly path: string;
  readonly environments: readonly {
    readonly name: string;
    readonly sets: readonly ValueSetJson[];
  }[];
  readonly unread_environments: readonly UnreadEnvironment[];
}

/** `explain --recursive` for a host or a group. Each `answer` is the document for one environment. */
export interface EnvironmentAnswersJson {
  readonly environments: readonly { readonly name: string; readonly answer: RawJson | null }[];
  readonly unread_environments: readonly UnreadEnvironment[];
}

/** `explain HOST [PATH]`, `explain PATH --all`, or a form with `--recursive`. */
export type ExplainJson =
  | EnvironmentValuesJson
  | EnvironmentAnswersJson
  | ComparisonJson
  | (LeavesJson & PlaysJson)
  | (ProjectJson & { readonly path: string; readonly sets: readonly LeavesJson[] });

/** Something that follows an explanation, in both its forms. */
export interface Addition {
  readonly text: string;
  readonly data: PlaysJson;
}

/** An environment of `--recursive` that was not read, or only in part. */
export interface UnreadEnvironment {
  readonly name: string;
  readonly reason: string;
  /** True if some of its sources were read. */
  readonly partly: boolean;
  /** True if it does not fail the command. */
  readonly skipped: boolean;
}
