// Package mesosmock runs a mock Mesos cluster in a test. The program mesosmock must be on PATH,
// and "mesosmock help testing" has the manual.
package mesosmock

import (
	"bytes"
	"encoding/json"
	"net/http"
	"os"
	"os/exec"
	"strconv"
	"strings"
	"syscall"
	"testing"
	"time"
)

const always = "count(agent(*)) >= 0"

// The mock itself gives a framework 10 s to end.
const stopTimeout = 30 * time.Second

// Options describe a cluster.
type Options struct {
	Agents     int // 0 means three, or those of the file
	ConfigFile string
	Flags      []string // further options of mesosmock
}

// Cluster is a mock on a free port, with the framework that it runs. An unmet expectation ends
// the test with the mock's report, so call the methods from the test's goroutine.
type Cluster struct {
	URL     string        // the master's address
	Timeout time.Duration // what an expectation may take; one minute at first

	t          testing.TB
	controlURL string
	token      string
}

// Start starts a mock and the framework's command, in which {url} stands for the master.
// Both end with the test.
func Start(t testing.TB, command ...string) *Cluster {
	t.Helper()
	return StartWith(t, Options{}, command...)
}

// StartWith is Start with options.
func StartWith(t testing.TB, options Options, command ...string) *Cluster {
	t.Helper()
	var log bytes.Buffer
	mock := exec.Command("mesosmock", arguments(options, command)...)
	mock.Stderr = &log
	output, err := mock.StdoutPipe()
	if err != nil {
		t.Fatal(err)
	}
	if err := mock.Start(); err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() {
		t.Helper()
		if stop(mock) != nil {
			t.Errorf("mesosmock exited with code %d:\n%s", mock.ProcessState.ExitCode(), &log)
		}
	})

	var started struct {
		URL        string `json:"url"`
		ControlURL string `json:"control_url"`
	}
	if json.NewDecoder(output).Decode(&started) != nil {
		t.Fatal("mesosmock printed no address")
	}

	c := &Cluster{
		URL: started.URL, Timeout: time.Minute, t: t, controlURL: started.ControlURL,
		token: strings.TrimSpace(os.Getenv("MESOSMOCK_TOKEN")),
	}
	t.Cleanup(func() {
		t.Helper()
		// The framework may have crashed after the last expectation.
		if !t.Failed() {
			c.wait(always, 0, false)
		}
	})
	return c
}

// Act runs an action, such as "agents kill agent(S0)".
func (c *Cluster) Act(action string) {
	c.t.Helper()
	// A restart would hide an earlier crash.
	c.wait(always, 0, false)
	c.post("actions", map[string]any{"action": action})
}

// WaitFor waits until an expression holds. Calls and events count from the last action.
func (c *Cluster) WaitFor(expression string) {
	c.t.Helper()
	c.wait(expression, c.Timeout, false)
}

// ExpectNever expects that an expression stays false for a time.
func (c *Cluster) ExpectNever(expression string, during time.Duration) {
	c.t.Helper()
	c.wait(expression, during, true)
}

// ExpectSteady waits until the framework is healthy. The first call learns which tasks it runs.
func (c *Cluster) ExpectSteady() {
	c.t.Helper()
	c.WaitFor("steady")
}

// ExpectNoFindings expects that the linter has found nothing of this severity, or worse, so far.
// The severities are "hint", "warning" and "error".
func (c *Cluster) ExpectNoFindings(severity string) {
	c.t.Helper()
	c.wait("not lint("+severity+")", 0, false)
}

// ExpectRecovery expects a steady framework before and after an action, and no error of the linter.
func (c *Cluster) ExpectRecovery(action string) {
	c.t.Helper()
	c.ExpectSteady()
	c.Act(action)
	c.ExpectSteady()
	c.ExpectNoFindings("error")
}

func (c *Cluster) wait(expression string, timeout time.Duration, never bool) {
	c.t.Helper()
	c.post("wait", map[string]any{
		"expr":         expression,
		"timeout":      timeout.Seconds(),
		"after":        "last-action",
		"never":        never,
		"fail_on_exit": true,
	})
}

func (c *Cluster) post(route string, body map[string]any) {
	c.t.Helper()
	encoded, err := json.Marshal(body)
	if err != nil {
		c.t.Fatal(err)
	}
	request, err := http.NewRequest("POST", c.controlURL+"/"+route, bytes.NewReader(encoded))
	if err != nil {
		c.t.Fatal(err)
	}
	request.Header.Set("Content-Type", "application/json")
	if c.token != "" {
		request.Header.Set("Authorization", "Bearer "+c.token)
	}
	response, err := http.DefaultClient.Do(request)
	if err != nil {
		c.t.Fatal(err)
	}
	defer response.Body.Close()
	if response.StatusCode == http.StatusOK {
		return
	}

	var refusal struct {
		Error, Report string
		Nearest       []string
	}
	if err := json.NewDecoder(response.Body).Decode(&refusal); err != nil {
		c.t.Fatalf("mesosmock answered %s: %v", response.Status, err)
	}
	if refusal.Report != "" {
		c.t.Fatal(refusal.Report)
	}
	c.t.Fatal(strings.Join(append([]string{refusal.Error}, refusal.Nearest...), "\n  "))
}

func arguments(options Options, command []string) []string {
	words := append([]string{"--json", "--port", "0", "--like-mesos"}, options.Flags...)
	words = append(words, "--exit-with", strconv.Itoa(os.Getpid()))
	if options.ConfigFile != "" {
		words = append(words, "--config", options.ConfigFile)
	}

	given := map[string]bool{}
	for _, word := range words {
		given[strings.Split(word, "=")[0]] = true
	}
	hasFile := given["--config"] || given["-config"] || given["-c"]
	seed := os.Getenv("MESOSMOCK_SEED")
	if seed == "" && !hasFile {
		seed = "1"
	}
	if seed != "" && !given["--seed"] {
		words = append(words, "--seed", seed)
	}
	if options.Agents == 0 && !hasFile && !given["--from-state"] {
		options.Agents = 3
	}
	if options.Agents != 0 && !given["--agents"] {
		words = append(words, "--agents", strconv.Itoa(options.Agents))
	}
	if len(command) > 0 {
		words = append(words, "--")
	}
	return append(words, command...)
}

func stop(mock *exec.Cmd) error {
	// A signal fails if the mock has ended already, and Wait reports that.
	_ = mock.Process.Signal(syscall.SIGTERM)
	timer := time.AfterFunc(stopTimeout, func() { _ = mock.Process.Kill() })
	defer timer.Stop()
	return mock.Wait()
}
