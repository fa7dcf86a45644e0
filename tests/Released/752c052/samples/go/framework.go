// A Mesos framework that keeps three tasks running, on the standard library of Go 1.19 alone.
//
//	go run framework.go [MASTER_URL]
//
// It survives a crash if MESOSMOCK_STATE_DIR names a folder for its state.
package main

import (
	"bufio"
	"bytes"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"math"
	"math/rand"
	"net/http"
	"os"
	"os/signal"
	"sort"
	"strconv"
	"strings"
	"time"
)

const (
	callTimeout    = 10 // all times are seconds
	askAgain       = 30 // when a launch, a KILL or a RECONCILE has had no answer
	reconcileEvery = 300
)

var (
	needs   = map[string]float64{"cpus": 0.1, "mem": 32}
	filters = object{"refuse_seconds": 60} // long: REVIVE brings offers back when there is work
	// An unreachable task may still run. It is replaced now, and killed if it comes back.
	ended = map[string]bool{
		"TASK_FINISHED": true, "TASK_FAILED": true, "TASK_KILLED": true, "TASK_ERROR": true,
		"TASK_LOST": true, "TASK_DROPPED": true, "TASK_GONE": true,
		"TASK_GONE_BY_OPERATOR": true, "TASK_UNREACHABLE": true, "TASK_UNKNOWN": true,
	}
	client = http.Client{
		CheckRedirect: func(*http.Request, []*http.Request) error { return http.ErrUseLastResponse },
	}
	started   = time.Now()
	stateDir  = os.Getenv("MESOSMOCK_STATE_DIR")
	stateFile = stateDir + "/state.json"
)

func now() float64                     { return time.Since(started).Seconds() }
func duration(s float64) time.Duration { return time.Duration(s * float64(time.Second)) }
func log(words ...any) {
	fmt.Println(time.Now().Format("15:04:05"), strings.TrimSpace(fmt.Sprintln(words...)))
}

type object = map[string]any

type id struct {
	Value string `json:"value"`
}

type task struct {
	TaskID  id `json:"task_id"`
	AgentID id `json:"agent_id"`
}

type status struct {
	task
	State, Reason, UUID string
}

type offer struct {
	ID        id
	AgentID   id `json:"agent_id"`
	Hostname  string
	Resources []struct {
		Name   string
		Scalar struct{ Value float64 }
	}
}

type event struct {
	Type       string
	Subscribed struct {
		FrameworkID id      `json:"framework_id"`
		Heartbeat   float64 `json:"heartbeat_interval_seconds"`
	}
	Offers struct{ Offers []offer }
	Update struct{ Status status }
	Error  struct{ Message string }
}

// A slot is a task that should run, and the launch that stands for it now.
type slot struct {
	name, state       string
	task              *task // nil while nothing is launched
	launches          int
	launchedAt, pause float64
	due               float64 // without a task: when to launch; with one: when to reconcile it
}

// saved is what a restart needs.
type saved struct {
	ID     *id         `json:"id"`
	Slots  []savedSlot `json:"slots"`
	Strays []string    `json:"strays"`
}

type savedSlot struct {
	Name     string `json:"name"`
	Task     *task  `json:"task"`
	Launches int    `json:"launches"`
}

type framework struct {
	home, leader, url, streamID string
	id                          *id
	slots                       []*slot
	strays                      map[string]float64 // task id -> when to send the next KILL
	unused                      []id               // offers that are still to be declined
	lost                        error              // why the subscription is over
	written                     []byte             // what the state file has
	hinted                      bool

	pause, silenceMax, declineAt, reviveAt, reconcileAt float64
}

func (f *framework) startAnew() {
	f.id, f.strays = nil, map[string]float64{}
	f.slots = []*slot{{name: "web-0"}, {name: "web-1"}, {name: "web-2"}}
}

func (f *framework) load() error {
	f.startAnew()
	if stateDir == "" {
		return nil
	}
	text, err := os.ReadFile(stateFile)
	if errors.Is(err, os.ErrNotExist) {
		return os.MkdirAll(stateDir, 0o777)
	}
	var state saved
	if err == nil {
		err = json.Unmarshal(text, &state)
	}
	f.id, f.slots = state.ID, nil
	for _, s := range state.Slots {
		f.slots = append(f.slots, &slot{name: s.Name, task: s.Task, launches: s.Launches})
	}
	for _, taskID := range state.Strays {
		f.strays[taskID] = 0
	}
	return err
}

// save stores what a restart needs. The rename is atomic: a crash leaves a whole file.
func (f *framework) save() {
	if stateDir == "" {
		return
	}
	state := saved{ID: f.id}
	for _, s := range f.slots {
		state.Slots = append(state.Slots, savedSlot{s.name, s.task, s.launches})
	}
	for taskID := range f.strays {
		state.Strays = append(state.Strays, taskID)
	}
	sort.Strings(state.Strays)     // a map has no fixed order
	text, _ := json.Marshal(state) // these types cannot fail
	if bytes.Equal(text, f.written) {
		return // most updates change nothing, and a disk is slow
	}
	err := os.WriteFile(stateFile+".new", text, 0o666)
	if err == nil {
		err = rename(stateFile+".new", stateFile)
	}
	if err != nil {
		f.lost = err // no call is made without it
		return
	}
	f.written = text
}

// On Windows, a virus scanner may hold a new file for a moment.
func rename(from, to string) error {
	for retries := 20; ; retries-- {
		err := os.Rename(from, to)
		if err == nil || retries == 0 {
			return err
		}
		time.Sleep(50 * time.Millisecond)
	}
}

func (f *framework) run(stop context.Context) {
	chance := rand.New(rand.NewSource(time.Now().UnixNano()))
	for stop.Err() == nil {
		err := f.subscribe(stop)
		if err == nil {
			return
		}
		f.pause = math.Min(math.Max(2*f.pause, 1), 15)
		log("no subscription:", err)
		select {
		case <-stop.Done():
		case <-time.After(duration(f.pause * (0.5 + chance.Float64()/2))):
		}
	}
}

// subscribe follows one event stream. It returns nil after Ctrl-C, else why the stream is lost.
func (f *framework) subscribe(stop context.Context) error {
	info := object{"user": "nobody", "name": "sample-go", "checkpoint": true,
		"failover_timeout": 7 * 24 * 3600, "capabilities": []object{{"type": "PARTITION_AWARE"}}}
	call := object{"type": "SUBSCRIBE", "subscribe": object{"framework_info": info}}
	if f.id != nil {
		call["framework_id"], info["id"] = f.id, f.id
	}
	f.url, f.leader, f.streamID, f.lost = f.leader, f.home, "", nil
	stream, cancel := context.WithCancel(context.Background())
	defer cancel()
	limit := time.AfterFunc(duration(callTimeout), cancel)
	response, err := f.post(stream, call)
	if err != nil {
		return err
	}
	defer response.Body.Close()
	if leader, err := response.Location(); err == nil && response.StatusCode == 307 {
		f.leader = leader.String()
	}
	if response.StatusCode != 200 {
		return fmt.Errorf("%d %s", response.StatusCode, textOf(response))
	}
	limit.Stop()
	f.streamID = response.Header.Get("Mesos-Stream-Id")
	events := make(chan event, 1000)
	var why error
	go func() {
		why = readRecords(stream, response.Body, events)
		close(events)
	}()
	if !f.follow(stop, events) {
		return why
	}
	if f.lost == nil && f.id != nil && f.call("TEARDOWN", nil) {
		f.startAnew()
		f.save()
		log("torn down")
	}
	return f.lost
}

// follow returns false when there are no more events.
func (f *framework) follow(stop context.Context, events <-chan event) bool {
	heardAt, subscribed := now(), false
	f.silenceMax = callTimeout
	for stop.Err() == nil && f.lost == nil {
		select {
		case e, open := <-events:
			if !open {
				return false
			}
			heardAt, subscribed = now(), subscribed || e.Type == "SUBSCRIBED"
			f.onEvent(e)
		case <-time.After(200 * time.Millisecond):
			if now()-heardAt > f.silenceMax {
				f.lost = errors.New("no heartbeats")
			}
		}
		if subscribed && f.lost == nil {
			f.doWhatIsDue()
		}
	}
	return true
}

func (f *framework) onEvent(e event) {
	switch e.Type { // what is not named here is ignored
	case "SUBSCRIBED":
		f.onSubscribed(e.Subscribed.FrameworkID, e.Subscribed.Heartbeat)
	case "OFFERS":
		for _, offer := range e.Offers.Offers {
			f.onOffer(offer)
		}
	case "UPDATE":
		f.onUpdate(e.Update.Status)
	case "ERROR":
		f.onError(e.Error.Message)
	}
}

func (f *framework) onSubscribed(frameworkID id, heartbeat float64) {
	if heartbeat == 0 {
		heartbeat = 15
	}
	f.id, f.silenceMax = &frameworkID, 5*heartbeat
	f.save()
	f.pause, f.reviveAt, f.reconcileAt = 0, 0, 0
	f.unused = nil // offers end with their subscription
	log("subscribed as", f.id.Value)
}

func (f *framework) onOffer(offer offer) {
	s := f.waitingSlot()
	var resources []object
	for name, need := range needs {
		for _, offered := range offer.Resources {
			if offered.Name == name && offered.Scalar.Value >= need {
				resources = append(resources,
					object{"name": name, "type": "SCALAR", "scalar": object{"value": need}})
				break
			}
		}
	}
	if s == nil || len(resources) < len(needs) {
		f.unused = append(f.unused, offer.ID)
		return
	}
	s.launches++
	taskID := id{fmt.Sprintf("%s.%d", s.name, s.launches)} // never the same id twice
	s.task, s.launchedAt, s.due, f.reviveAt = &task{taskID, offer.AgentID}, now(), now()+askAgain, 0
	f.save() // before the call: a launch that is not stored would be made twice
	info := object{"name": s.name, "task_id": taskID, "agent_id": offer.AgentID,
		"command": object{"value": "sleep 1000000"}, "resources": resources}
	log(taskID.Value, "launching on", offer.Hostname)
	launch := object{"type": "LAUNCH", "launch": object{"task_infos": []object{info}}}
	if !f.call("ACCEPT",
		object{"offer_ids": []id{offer.ID}, "operations": []object{launch}, "filters": filters}) {
		f.unused = append(f.unused, offer.ID) // reconciliation tells whether the task exists
	}
}

func (f *framework) onUpdate(u status) {
	var s *slot
	for _, one := range f.slots {
		if one.task != nil && one.task.TaskID == u.TaskID {
			s = one
		}
	}
	if s == nil || s.state != u.State {
		log(u.TaskID.Value, u.State, u.Reason)
	}
	switch _, known := f.strays[u.TaskID.Value]; {
	case s != nil && ended[u.State]:
		s.pause = math.Min(math.Max(2*s.pause, 0.5), 30)
		if crashed := u.State != "TASK_FINISHED" && now()-s.launchedAt < 60; !crashed {
			s.pause = 0
		}
		s.task, s.state, s.due = nil, "", now()+s.pause
	case s != nil:
		s.state, s.due = u.State, now()+reconcileEvery
	case ended[u.State]:
		delete(f.strays, u.TaskID.Value)
	case !known:
		f.strays[u.TaskID.Value] = 0
	}
	f.save() // before the acknowledgement: after it, the update never comes again
	if u.UUID != "" {
		f.call("ACKNOWLEDGE", object{"agent_id": u.AgentID, "task_id": u.TaskID, "uuid": u.UUID})
	}
	if u.State == "TASK_FINISHED" && !f.hinted {
		f.hinted = true
		log("hint: tasks run on with `mesosmock --like-mesos`, unless a rule has run_for")
	}
}

func (f *framework) onError(message string) {
	if message == "Framework failed over" {
		fmt.Fprintln(os.Stderr, "another scheduler has taken over")
		os.Exit(1)
	}
	if message == "Framework has been removed" { // its id and its tasks are gone for good
		f.startAnew()
		f.save()
	}
	f.lost = errors.New(message)
}

func (f *framework) doWhatIsDue() {
	if len(f.unused) > 0 && now() >= f.declineAt {
		if f.call("DECLINE", object{"offer_ids": f.unused, "filters": filters}) {
			f.unused = nil
		} else {
			f.declineAt = now() + 5
		}
	}
	if f.waitingSlot() != nil && now() >= f.reviveAt {
		f.reviveAt = now() + 10
		f.call("REVIVE", nil)
	}
	everything := now() >= f.reconcileAt
	var asked []*task
	for _, s := range f.slots {
		if s.task != nil && (everything || now() >= s.due) {
			asked, s.due = append(asked, s.task), now()+askAgain
		}
	}
	if len(asked) > 0 { // finds tasks that the master does not know
		f.call("RECONCILE", object{"tasks": asked})
	}
	if everything { // finds tasks that we do not know
		f.reconcileAt = now() + reconcileEvery
		f.call("RECONCILE", object{"tasks": []task{}})
	}
	for taskID, due := range f.strays {
		if now() >= due {
			f.strays[taskID] = now() + askAgain
			log(taskID, "was replaced: killing it")
			f.call("KILL", object{"task_id": id{taskID}})
		}
	}
}

func (f *framework) waitingSlot() *slot {
	for _, s := range f.slots {
		if s.task == nil && now() >= s.due {
			return s
		}
	}
	return nil
}

// call tells whether the master took the call.
func (f *framework) call(kind string, body object) bool {
	if f.lost != nil {
		return false
	}
	call := object{"type": kind, "framework_id": f.id}
	if body != nil {
		call[strings.ToLower(kind)] = body
	}
	limit, cancel := context.WithTimeout(context.Background(), duration(callTimeout))
	defer cancel()
	response, err := f.post(limit, call)
	if err != nil {
		log(kind, "failed: no answer", err)
		return false
	}
	defer response.Body.Close()
	code, text := response.StatusCode, textOf(response)
	if code == 307 || code == 403 { // this master no longer leads, or has dropped the subscription
		f.lost = fmt.Errorf("%s: %d %s", kind, code, text)
	} else if code != 202 {
		log(kind, "failed:", code, text)
	}
	return code == 202
}

func (f *framework) post(ctx context.Context, call object) (*http.Response, error) {
	body, err := json.Marshal(call)
	if err != nil {
		return nil, err
	}
	request, err := http.NewRequestWithContext(ctx, "POST", f.url, bytes.NewReader(body))
	if err != nil {
		return nil, err
	}
	request.Header.Set("Content-Type", "application/json")
	request.Header.Set("Accept", "application/json")
	if f.streamID != "" {
		request.Header.Set("Mesos-Stream-Id", f.streamID)
	}
	return client.Do(request)
}

func textOf(response *http.Response) string {
	text, _ := io.ReadAll(response.Body) // only for the log
	return strings.TrimSpace(string(text))
}

// readRecords reads RecordIO: a length in bytes, a newline, that many bytes. HTTP's chunks mean
// nothing. It returns why there are no more.
func readRecords(ctx context.Context, body io.Reader, events chan<- event) error {
	for reader := bufio.NewReader(body); ; {
		line, err := reader.ReadString('\n')
		if err == io.EOF {
			return errors.New("the stream ended")
		}
		var length int64
		var record bytes.Buffer
		var e event
		if err == nil {
			length, err = strconv.ParseInt(strings.TrimSpace(line), 10, 64)
		}
		if err == nil {
			_, err = io.CopyN(&record, reader, length)
		}
		if err == nil {
			err = json.Unmarshal(record.Bytes(), &e)
		}
		if err != nil {
			return fmt.Errorf("the stream broke: %w", err)
		}
		select {
		case events <- e:
		case <-ctx.Done():
			return ctx.Err()
		}
	}
}

func main() {
	master := os.Getenv("MESOSMOCK_URL")
	if len(os.Args) > 1 {
		master = os.Args[1]
	} else if master == "" {
		master = "http://127.0.0.1:5050"
	}
	url := strings.TrimRight(master, "/") + "/api/v1/scheduler"
	// Only Ctrl-C tears down. A deployment sends SIGTERM, and the tasks must outlive it.
	stop, release := signal.NotifyContext(context.Background(), os.Interrupt)
	defer release()
	f := framework{home: url, leader: url}
	if err := f.load(); err != nil {
		fmt.Fprintln(os.Stderr, "cannot load", stateFile+":", err)
		os.Exit(1)
	}
	f.run(stop)
}
