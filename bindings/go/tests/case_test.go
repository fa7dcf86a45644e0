package main

import (
	"mesosmock"
	"os"
	"strconv"
	"strings"
	"testing"
	"time"
)

// Plays a case of cases.json. $STEPS has a line for each step, with tabs between its words.
func TestCase(t *testing.T) {
	var mesos *mesosmock.Cluster
	for _, line := range strings.Split(os.Getenv("STEPS"), "\n") {
		switch words := strings.Split(line, "\t"); words[0] {
		case "start":
			options := mesosmock.Options{Agents: parse(t, words[1]), Flags: strings.Fields(words[2])}
			mesos = mesosmock.StartWith(t, options, words[3:]...)
		case "act":
			mesos.Act(words[1])
		case "wait_for":
			mesos.WaitFor(words[1])
		case "expect_never":
			mesos.ExpectNever(words[1], time.Second)
		case "expect_no_findings":
			mesos.ExpectNoFindings("warning")
		case "timeout":
			mesos.Timeout = time.Duration(parse(t, words[1])) * time.Second
		case "die":
			os.Exit(9)
		default:
			t.Fatalf("unknown step %q", line)
		}
	}
}

func parse(t *testing.T, word string) int {
	number, err := strconv.Atoi(word)
	if err != nil {
		t.Fatal(err)
	}
	return number
}
