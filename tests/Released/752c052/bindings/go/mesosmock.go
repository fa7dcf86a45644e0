// Package mesosmock runs a mock Mesos cluster in a test. The program mesosmock must be on PATH,
// and "mesosmock help testing" has the manual.
package mesosmock

import (
	"bytes"
	"context"
	"encoding/json"
	"errors"
	"io"
	"io/fs"
	"net/http"
	"net/url"
	"os"
	"os/exec"
	"path/filepath"
	"runtime/debug"
	"strconv"
	"strings"
	"sync"
	"syscall"
	"testing"
	"time"
)

const defaultTimeout = time.Minute

// The mock itself gives a framework 10 s to end.
const stopTimeout = 30 * time.Second

// The mock itself opens a port after 30 s, if the fault conn.refused has closed it.
const retryTimeout = 40 * time.Second
const retryPause = 200 * time.Millisecond

// Windows has its own number for a refused connection.
const refusedOnWindows = syscall.Errno(10061)

// By this header the mock notices that another test has reset the cluster.
const clusterHeader = "MesosMock-Cluster"

// It has no timeout and no proxy. It keeps no connection, since a reset closes them all.
var client = &http.Client{Transport: &http.Transport{DisableKeepAlives: true}}

// Options describe a cluster.
type Options struct {
	Agents     int // 0 means three, or those of the file
	ConfigFile string
	Flags      []string // further options of mesosmock
	Config     string   // the text of a configuration file
	Scenario   string   // the mock gets the cluster of this file, and RunScenario plays it
	Env        []string // further variables of the framework, as NAME=VALUE
	Dir        string   // the folder in which the framework starts
}

// Task is a task that the framework has launched.
type Task struct {
	ID          string
	Name        string
	State       string             // such as "TASK_RUNNING"
	AgentID     string             `json:"agent_id"`
	FrameworkID string             `json:"framework_id"`
	Command     string             // the value of its CommandInfo
	Resources   map[string]float64 // the scalar ones, such as "cpus"
	Info        map[string]any     // its TaskInfo, as in the v1 API
	Statuses    []map[string]any   // a TaskStatus for each state, the oldest first
}

// Call is a call that has reached the master.
type Call struct {
	Seq       int64 // its entry in the journal
	Type      string
	Framework string         // the caller's name
	Status    int            // the HTTP status of the answer
	TaskIDs   []string       `json:"task_ids"`
	Body      map[string]any // the whole Call, as in the v1 API
}

// Finding is a mistake that the linter has found.
type Finding struct {
	Rule, Severity, Framework, Message, Remedy string

	Count   int
	Ignored bool // whether the configuration accepts it
}

// Cluster is a mock on a free port, with the framework that it runs. An unmet expectation ends
// the test with the mock's report, so call the methods from the test's goroutine.
type Cluster struct {
	URL string // the master's address

	// Timeout is what an expectation may take: one minute at first. Any other value also replaces
	// [framework] timeout.
	Timeout time.Duration

	t          testing.TB
	controlURL string
	token      string
	clusterID  string
	limit      context.Context
	isShared   bool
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
	declareInputs(mock.Path, options, command)
	mock.Stdin = strings.NewReader(options.Config)
	mock.Stderr = &log
	output, err := mock.StdoutPipe()
	if err != nil {
		t.Fatal(err)
	}
	err = mock.Start()
	if errors.Is(err, exec.ErrNotFound) {
		t.Fatal("the program mesosmock is not on PATH; " +
			"install it as a .NET tool or a native program: see docs/INSTALL.md of MesosMock")
	}
	if err != nil {
		t.Fatal(err)
	}
	c := &Cluster{Timeout: defaultTimeout, t: t}
	t.Cleanup(func() {
		t.Helper()
		if c.stop(mock) != nil {
			t.Errorf("mesosmock exited with code %d:\n%s", mock.ProcessState.ExitCode(), &log)
		}
	})

	var started struct {
		URL        string `json:"url"`
		ControlURL string `json:"control_url"`
		Token      string `json:"control_token"`
	}
	started.Token = strings.TrimSpace(os.Getenv("MESOSMOCK_TOKEN"))
	if json.NewDecoder(output).Decode(&started) != nil {
		t.Fatal("mesosmock printed no address")
	}

	c.URL = started.URL
	c.controlURL = started.ControlURL
	c.token = started.Token
	c.followTest()
	return c
}

// Connect uses a mock that runs already, as in a container. The mock runs on after the test.
// The address may have the path of a proxy.
func Connect(t testing.TB, address string) *Cluster {
	t.Helper()
	if !strings.Contains(address, "://") {
		address = "http://" + address
	}
	c := &Cluster{URL: strings.TrimRight(address, "/"), Timeout: defaultTimeout, t: t}
	prefix, _, _ := strings.Cut(address, "#")
	prefix, _, _ = strings.Cut(prefix, "?")
	c.controlURL = strings.TrimRight(prefix, "/") + "/mesosmock/v1"
	c.token = strings.TrimSpace(os.Getenv("MESOSMOCK_TOKEN"))
	c.isShared = true
	declareInputs("", Options{}, nil)
	c.followTest()
	c.greet()
	return c
}

// Reset gives a fresh cluster at the same address. The mock starts its framework again.
func (c *Cluster) Reset() {
	c.t.Helper()
	// A crash in a shared mock is that of an earlier test.
	if !c.isShared {
		c.expectNoCrash()
	}
	got, status := c.ask("POST", "actions", []byte(`{"action":"cluster reset"}`))
	if status == http.StatusBadRequest {
		c.t.Fatal("Reset needs mesosmock 0.10.0 or later")
	}
	c.check(got, status)
	if got.Warning != "" {
		c.t.Log("mesosmock: " + got.Warning)
	}
}

// Act runs an action, such as "agents kill agent(S0)".
func (c *Cluster) Act(action string) {
	c.t.Helper()
	// A restart would hide an earlier crash.
	c.expectNoCrash()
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

// ExpectSteady waits until the framework is healthy, after the planned end of any failure.
func (c *Cluster) ExpectSteady() {
	c.t.Helper()
	c.judge("recovery", map[string]any{"timeout": c.givenSeconds()})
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
	c.judge("recovery", map[string]any{"action": action, "timeout": c.givenSeconds()})
}

// RunCheck plays a check of "mesosmock grade", such as "agent-dies", and expects a pass.
func (c *Cluster) RunCheck(name string) {
	c.t.Helper()
	c.judge("checks/run", map[string]any{"check": name, "timeout": c.givenSeconds()})
}

// RunScenario plays the file of Options.Scenario, and expects a pass.
func (c *Cluster) RunScenario() {
	c.t.Helper()
	c.judge("scenario", map[string]any{})
}

// WaitForExit waits until the framework has exited, and returns its exit code.
func (c *Cluster) WaitForExit() int {
	c.t.Helper()
	return c.post("wait/exit", map[string]any{"timeout": c.Timeout.Seconds()}).ExitCode
}

// Tasks returns the tasks of a selector, including ended ones, the oldest first. "" selects all.
func (c *Cluster) Tasks(selector string) []Task {
	c.t.Helper()
	return c.get("tasks", "match", selector).Tasks
}

// Calls returns the calls of a type such as "ACCEPT", the oldest first. "" selects all.
func (c *Cluster) Calls(callType string) []Call {
	c.t.Helper()
	return c.get("calls", "type", callType).Calls
}

// Findings returns the linter's findings of this severity, or worse. "" selects all.
func (c *Cluster) Findings(severity string) []Finding {
	c.t.Helper()
	return c.get("lint", "severity", severity).Findings
}

// followTest ends requests in time for the test's deadline, and adds the checks of its end.
func (c *Cluster) followTest() {
	t := c.t
	t.Helper()
	limit, cancel := limitOf(t)
	t.Cleanup(cancel)
	c.limit = limit
	t.Cleanup(func() {
		t.Helper()
		c.limit = context.Background()
		if !t.Failed() && !isPanicking() {
			// The framework may have crashed after the last expectation.
			c.expectNoCrash()
		} else if !c.isShared {
			t.Log(c.post("evidence", map[string]any{}).Text)
		}
	})
}

func (c *Cluster) greet() {
	c.t.Helper()
	got, status := c.ask("GET", "connect", nil)
	if status == http.StatusNotFound {
		// An older mock lacks that route.
		c.get("state", "only", "clock")
		return
	}
	c.check(got, status)
	if got.URL != "" {
		c.URL = got.URL
	}
	if got.ControlURL != "" {
		asked, _ := url.Parse(c.controlURL + "/") // a request has had this address, so it is valid
		named, err := asked.Parse(got.ControlURL)
		if err != nil {
			c.t.Fatal(err)
		}
		c.controlURL = named.String()
		got = c.send("GET", "connect", nil)
	}
	for _, warning := range got.Warnings {
		c.t.Log("mesosmock: " + warning)
	}
}

func (c *Cluster) expectNoCrash() {
	c.t.Helper()
	c.post("wait", map[string]any{"expr": "", "fail_on_exit": true})
}

func (c *Cluster) givenSeconds() any {
	if c.Timeout == defaultTimeout {
		return nil
	}
	return c.Timeout.Seconds()
}

func (c *Cluster) judge(route string, body map[string]any) {
	c.t.Helper()
	got := c.post(route, body)
	for _, clause := range got.Unverified {
		c.t.Log("not verified: " + clause)
	}
	if got.Verdict == "weak" && got.Explanation != "" {
		c.t.Log("weak: " + got.Explanation)
	} else if got.Weakness != "" {
		c.t.Log("weak: " + got.Weakness)
	}
}

func (c *Cluster) wait(expression string, timeout time.Duration, never bool) {
	c.t.Helper()
	c.judge("wait", map[string]any{
		"expr":         expression,
		"timeout":      timeout.Seconds(),
		"after":        "last-action",
		"never":        never,
		"fail_on_exit": true,
	})
}

type answer struct {
	Error, Report        string
	Nearest, Unverified  []string
	Verdict, Explanation string
	Text, Weakness       string
	Warning, URL         string
	Warnings             []string
	ControlURL           string `json:"control_url"`
	ExitCode             int    `json:"exit_code"`
	Tasks                []Task
	Calls                []Call
	Findings             []Finding
}

func (c *Cluster) post(route string, body map[string]any) answer {
	c.t.Helper()
	encoded, err := json.Marshal(body)
	if err != nil {
		c.t.Fatal(err)
	}
	return c.send("POST", route, encoded)
}

func (c *Cluster) get(route, filter, value string) answer {
	c.t.Helper()
	if value != "" {
		route += "?" + filter + "=" + url.QueryEscape(value)
	}
	return c.send("GET", route, nil)
}

func (c *Cluster) request(
	limit context.Context, method, route string, body []byte,
) (*http.Response, error) {
	address := c.controlURL + "/" + route
	request, err := http.NewRequestWithContext(limit, method, address, bytes.NewReader(body))
	if err != nil {
		return nil, err
	}
	request.Header.Set("Content-Type", "application/json")
	if c.token != "" {
		request.Header.Set("Authorization", "Bearer "+c.token)
	}
	if c.clusterID != "" {
		request.Header.Set(clusterHeader, c.clusterID)
	}
	return client.Do(request)
}

func (c *Cluster) send(method, route string, body []byte) answer {
	c.t.Helper()
	got, status := c.ask(method, route, body)
	c.check(got, status)
	return got
}

func (c *Cluster) ask(method, route string, body []byte) (answer, int) {
	c.t.Helper()
	for start := time.Now(); time.Since(start) < retryTimeout; time.Sleep(retryPause) {
		if got, status, isRefused := c.askOnce(method, route, body); !isRefused {
			return got, status
		}
	}
	c.t.Fatalf("mesosmock does not answer at %s for %.0f s; if it runs, set [control] port, "+
		"which keeps the control API open during conn.refused",
		withoutCredentials(c.controlURL), retryTimeout.Seconds())
	return answer{}, 0
}

// askOnce sets isRefused if the request has not reached a shared mock.
func (c *Cluster) askOnce(
	method, route string, body []byte,
) (got answer, status int, isRefused bool) {
	c.t.Helper()
	response, err := c.request(c.limit, method, route, body)
	if err != nil && c.limit.Err() != nil {
		c.t.Fatal("the time of go test -timeout is about to run out")
	}
	if c.isShared && (errors.Is(err, syscall.ECONNREFUSED) || errors.Is(err, refusedOnWindows)) {
		return got, 0, true
	}
	if err != nil {
		c.t.Fatal(err)
	}
	defer response.Body.Close()
	text, err := io.ReadAll(response.Body)
	if err != nil {
		c.t.Fatal(err)
	}

	if id := response.Header.Get(clusterHeader); id != "" {
		c.clusterID = id
	}
	status = response.StatusCode
	isJSON := bytes.HasPrefix(text, []byte("{")) && json.Unmarshal(text, &got) == nil
	if isJSON && (status == http.StatusOK || got.Error != "" || got.Report != "") {
		return got, status, false
	}
	if !c.isShared || status != http.StatusBadGateway {
		c.t.Fatalf("HTTP %d from %s/%s is not an answer of mesosmock; "+
			"a proxy is the likely cause: check its path and its time limits",
			status, withoutCredentials(c.controlURL), route)
	}
	return got, status, true
}

func withoutCredentials(address string) string {
	parsed, _ := url.Parse(address) // a request has had this address, so it is valid
	parsed.User = nil
	return parsed.String()
}

func (c *Cluster) check(got answer, status int) {
	c.t.Helper()
	if got.Report != "" {
		c.t.Fatal(got.Report)
	}
	if status != http.StatusOK {
		c.t.Fatal(strings.Join(append([]string{got.Error}, got.Nearest...), "\n  "))
	}
}

func arguments(options Options, command []string) []string {
	words := append([]string{"--json"}, options.Flags...)
	words = append(words, "--exit-with", strconv.Itoa(os.Getpid()))
	if options.ConfigFile != "" {
		words = append(words, "--config", options.ConfigFile)
	}
	if options.Config != "" {
		words = append(words, "--config", "-")
	}
	if options.Scenario != "" {
		words = append(words, "--scenario", options.Scenario)
	}
	if options.Dir != "" {
		words = append(words, "--cwd", options.Dir)
	}
	for _, variable := range withoutInherited(options.Env) {
		words = append(words, "--env", variable)
	}

	given := map[string]bool{}
	for _, word := range words {
		given[strings.Split(word, "=")[0]] = true
	}
	hasFile := given["--config"] || given["-config"] || given["-c"] || given["--scenario"]
	if !given["--scenario"] {
		words = append(words, "--like-mesos")
	}
	if !given["--port"] {
		words = append(words, "--port", "0")
	}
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

// Anybody can read a command line, and an inherited variable may be a secret.
func withoutInherited(variables []string) []string {
	var changed []string
	isReplaced := map[string]bool{}
	for _, variable := range variables {
		name, value, _ := strings.Cut(variable, "=")
		inherited, isSet := os.LookupEnv(name)
		if !isSet || value != inherited || isReplaced[name] {
			changed = append(changed, variable)
			isReplaced[name] = true
		}
	}
	return changed
}

// At its timeout go test runs no cleanup, so a wait ends a moment earlier.
func limitOf(t testing.TB) (context.Context, context.CancelFunc) {
	if test, ok := t.(*testing.T); ok {
		if deadline, ok := test.Deadline(); ok {
			return context.WithDeadline(context.Background(), deadline.Add(-2*time.Second))
		}
	}
	return context.WithCancel(context.Background())
}

// A test that panics counts as failed only after its cleanups.
func isPanicking() bool {
	return bytes.Contains(debug.Stack(), []byte("\npanic("))
}

// go test repeats a cached pass until a file changes that the test's own process has looked at.
// So this looks at the files that only the mock and the framework read.
func declareInputs(program string, options Options, command []string) {
	declare(projectRoot(), true)
	declare(options.Dir, true)
	files := append([]string{program, options.ConfigFile, options.Scenario}, options.Flags...)
	for _, word := range append(files, command...) {
		_, value, _ := strings.Cut(word, "=")
		for _, path := range []string{word, value} {
			declare(path, false)
			declare(filepath.Join(options.Dir, path), false)
		}
	}
	if len(command) > 0 {
		if path, err := exec.LookPath(command[0]); err == nil {
			declare(path, false)
		}
	}
}

var declaredFolders sync.Map

func declare(path string, withContent bool) {
	// After an error the path is of no file, and so of no input.
	here, _ := os.Getwd()
	absolute, _ := filepath.Abs(path)
	relative, err := filepath.Rel(here, absolute)
	if path == "" || err != nil {
		return
	}

	// go test ignores a path that does not begin with the module's folder, so the dots must stay.
	path = here + string(filepath.Separator) + relative
	_, _ = os.Stat(path)
	if !withContent {
		return
	}
	if _, isKnown := declaredFolders.LoadOrStore(absolute, true); isKnown {
		return
	}

	// For a folder that was read, go test compares the size and the time of each file.
	_ = fs.WalkDir(os.DirFS(path), ".", func(name string, entry fs.DirEntry, err error) error {
		isSubfolder := err == nil && entry.IsDir() && name != "."
		if isSubfolder && (entry.Name()[0] == '.' || entry.Name() == "node_modules") {
			return fs.SkipDir
		}
		return nil
	})
}

// projectRoot is the root of the repository, or else of the outermost module or workspace.
func projectRoot() string {
	root, _ := os.Getwd()
	for folder := root; folder != filepath.Dir(folder); folder = filepath.Dir(folder) {
		if has(folder, ".git") {
			return folder
		}
		if has(folder, "go.mod") || has(folder, "go.work") {
			root = folder
		}
	}
	return root
}

func has(folder, name string) bool {
	_, err := os.Stat(filepath.Join(folder, name))
	return err == nil
}

func (c *Cluster) stop(mock *exec.Cmd) error {
	timer := time.AfterFunc(stopTimeout, func() { _ = mock.Process.Kill() })
	defer timer.Stop()
	response, err := c.request(context.Background(), "POST", "stop", []byte("{}"))
	if err == nil {
		response.Body.Close()
	}
	if err != nil || response.StatusCode != http.StatusOK {
		// The mock has not started, or it refuses. Windows has no such signal, only the timer.
		_ = mock.Process.Signal(syscall.SIGTERM)
	}
	return mock.Wait()
}
