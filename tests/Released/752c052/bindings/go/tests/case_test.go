package main

import (
	"example.com/scheduler/internal/mesosmock"
	"os"
	"os/exec"
	"strconv"
	"strings"
	"testing"
	"time"
)

// A user's interface may name the method with this type.
var _ interface{ Act(string) } = (*mesosmock.Cluster)(nil)

// Plays a case of cases.json. $STEPS has a line for each step, with tabs between its words.
func TestCase(t *testing.T) {
	var mesos *mesosmock.Cluster
	var options mesosmock.Options
	var started string
	for _, line := range strings.Split(os.Getenv("STEPS"), "\n") {
		switch words := strings.Split(line, "\t"); words[0] {
		case "start":
			options.Agents = parse(t, words[1])
			options.Flags = strings.Fields(words[2])
			mesos = mesosmock.StartWith(t, options, words[3:]...)
			started = mesos.URL
		case "connect":
			address := started
			if len(words) > 1 {
				address = shell(t, words[1], started)
			}
			mesos = mesosmock.Connect(t, address)
		case "shell":
			shell(t, words[1], started)
		case "url":
			t.Log("url", mesos.URL, "of", started)
		case "reset":
			mesos.Reset()
		case "act":
			mesos.Act(words[1])
		case "config":
			options.Config = strings.Join(words[1:], "\n")
		case "cwd":
			options.Dir = words[1]
		case "scenario":
			options.Scenario = words[1]
		case "env":
			options.Env = append(os.Environ(), words[1]+"="+words[2])
		case "tasks":
			for _, task := range mesos.Tasks(words[1]) {
				t.Log("task", task.ID, task.State, task.AgentID, task.Resources["cpus"])
				last := task.Statuses[len(task.Statuses)-1]
				t.Log("info", task.Info["name"], task.Command, last["state"])
			}
		case "calls":
			for _, call := range mesos.Calls(words[1]) {
				ids := strings.Join(call.TaskIDs, " ")
				t.Log("call", call.Framework, call.Body["type"], call.Status, ids)
			}
		case "findings":
			for _, finding := range mesos.Findings("") {
				t.Log("finding", finding.Severity, finding.Rule, finding.Count)
			}
		case "wait_for_exit":
			t.Log("exit code", mesos.WaitForExit())
		case "run_check":
			mesos.RunCheck(words[1])
		case "run_scenario":
			mesos.RunScenario()
		case "fail":
			t.Fatal("the test's own mistake")
		case "expect_steady":
			mesos.ExpectSteady()
		case "expect_recovery":
			mesos.ExpectRecovery(words[1])
		case "wait_for":
			mesos.WaitFor(words[1])
		case "expect_never":
			mesos.ExpectNever(words[1], time.Second)
		case "expect_no_findings":
			mesos.ExpectNoFindings("warning")
		case "timeout":
			mesos.Timeout = time.Duration(parse(t, words[1])) * time.Second
		case "await_exit":
			if err := exec.Command("sh", "../await-exit.sh", mesos.URL).Run(); err != nil {
				t.Fatal(err)
			}
		case "die":
			os.Exit(9)
		default:
			t.Fatalf("unknown step %q", line)
		}
	}
}

func shell(t *testing.T, script, url string) string {
	output, err := exec.Command("sh", "-ec", script, "sh", url).Output()
	if err != nil {
		t.Fatal(err)
	}
	return strings.TrimSpace(string(output))
}

func parse(t *testing.T, word string) int {
	number, err := strconv.Atoi(word)
	if err != nil {
		t.Fatal(err)
	}
	return number
}
