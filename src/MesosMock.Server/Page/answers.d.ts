// Generated from Control/openapi.json by PageTypesTests. MESOSMOCK_REWRITE=1 renews it.

// prettier-ignore
declare namespace Api {
    interface ActionInfo {
        name: string;
        title: string;
        targets: TargetKind | null;
        parameters: Array<ActionParameter>;
        danger: Danger;
        undo: UndoKind;
        key: string | null;
        help: string;
    }

    interface ActionList {
        actions: Array<ActionInfo>;
    }

    interface ActionParameter {
        name: string;
        type: ParameterType;
        default: string | null;
        range: string | null;
        positional: boolean;
        required: boolean;
        help: string;
    }

    interface ActionResult {
        seq: number;
        action: string;
        effect: string;
        touched: Array<Target>;
        undo: UndoKind;
        undo_action: string | null;
        warning?: string;
        shown_effect?: string;
        fault?: number;
    }

    interface CheckResult {
        reasons: Array<string | null>;
        statuses?: Array<number | null>;
        forecasts: Array<string | null>;
        shown_reasons?: Array<string | null>;
        shown_forecasts?: Array<string | null>;
        shown_remedies?: Array<string | null>;
        shown_titles?: Array<string | null>;
        shown_warnings?: Array<string | null>;
    }

    interface Clock {
        now: string;
        speed: number;
        paused: boolean;
    }

    type Danger = "none" | "reversible" | "lasting" | "final";

    interface FrameworkHealth {
        framework_id: string;
        name: string;
        state: "steady" | "recovering" | "failing" | "gone";
        text: string;
        running: number;
        expected: number;
        since: string | null;
        time_left: number | null;
        recovered_in: number | null;
        copies: Array<string>;
        jobs: string | null;
        silence: string | null;
        pace?: string | null;
        jobs_stopped?: boolean;
        unclear?: boolean;
    }

    interface FrameworkWait {
        text: string;
        advice: string;
        kind: WaitKind;
        since: string;
        framework_id: string;
        agent_id: string | null;
        task_id: string | null;
        operation_id: string | null;
    }

    interface Job {
        name: string;
        state: "lost" | "twice";
        failures: number;
        text: string;
        launches: Array<JobLaunch>;
    }

    interface JobLaunch {
        task_id: string;
        agent: string | null;
        state: TaskState | null;
        launched_at: string;
        ended_at: string | null;
        text: string;
    }

    interface JobTasks {
        live: number;
        finished: number;
        failed: number;
        killed: number;
    }

    interface Jobs {
        text: string;
        alike: boolean;
        finished: number | null;
        retried: number | null;
        lost: number | null;
        twice: number | null;
        waiting?: number | null;
        tasks: JobTasks;
        listed: Array<Job>;
    }

    type ParameterType = "duration" | "duration_or_never" | "distribution" | "integer" | "number" | "factor" | "text" | "flag" | "word" | "state" | "reason" | "mode" | "rate" | "json";

    interface Story {
        seq: number;
        time: string;
        action: string;
        title?: string;
        effect: string;
        steps: Array<StoryStep>;
        outcome: "open" | "disturbed" | "recovering" | "recovered" | "unharmed" | "failed";
        end: string;
        recovered_after: number | null;
        overlaps: Array<number>;
        no_effect: string | null;
        suggested_action: string | null;
        unclear?: string | null;
        unverified?: Array<string>;
        time_left?: number | null;
        verdict?: "open" | "pass" | "weak" | "fail" | "unclear";
        summary?: string;
        heal?: boolean;
        tasks_hit?: number;
        shown_verdict?: "open" | "pass" | "weak" | "fail" | "unclear";
        listed?: boolean;
        countdown?: string | null;
        question?: string | null;
        if_yes?: string | null;
        if_no?: string | null;
    }

    interface StoryStep {
        after: number;
        offset?: string;
        kind: "cluster" | "told" | "did" | "recovered" | "finding" | "output" | "evidence";
        text: string;
        caused: boolean;
        detail?: boolean;
    }

    interface Target {
        kind: TargetKind;
        id: string;
    }

    type TargetKind = "agent" | "task" | "offer" | "framework" | "stream";

    type TaskState = "TASK_STAGING" | "TASK_STARTING" | "TASK_RUNNING" | "TASK_KILLING" | "TASK_FINISHED" | "TASK_FAILED" | "TASK_KILLED" | "TASK_ERROR" | "TASK_LOST" | "TASK_DROPPED" | "TASK_UNREACHABLE" | "TASK_GONE" | "TASK_GONE_BY_OPERATOR" | "TASK_UNKNOWN";

    type UndoKind = "none" | "healing" | "exact";

    type WaitKind = "acknowledge" | "acknowledge_operation_status" | "answer_offers" | "answer_inverse_offers" | "subscribe";
}
