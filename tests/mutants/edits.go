// Reads a Go program from standard input, and prints as JSON the edits that make its mutants.
package main

import (
	"encoding/json"
	"go/ast"
	"go/importer"
	"go/parser"
	"go/token"
	"go/types"
	"io"
	"log"
	"os"
	"strings"
)

// main chooses the master's URL. A mutant of it could call the default address instead of its mock.
// rename repeats a call that only Windows refuses.
var sparedFunctions = map[string]bool{"main": true, "log": true, "rename": true}

// An edit replaces the bytes from Start to End.
type edit struct {
	Function    string `json:"function"`
	Operator    string `json:"operator"`
	Start       int    `json:"start"`
	End         int    `json:"end"`
	Replacement string `json:"replacement"`
}

// A finder collects the edits of a program that compile.
type finder struct {
	source   string
	files    *token.FileSet
	packages types.Importer
	function string
	edits    []edit
}

func main() {
	source, err := io.ReadAll(os.Stdin)
	if err != nil {
		log.Fatal(err)
	}
	f := finder{source: string(source), files: token.NewFileSet(), packages: importer.Default()}
	file, err := f.compile(f.source)
	if err != nil {
		log.Fatal(err)
	}
	for _, declaration := range file.Decls {
		function, isFunction := declaration.(*ast.FuncDecl)
		if isFunction && !sparedFunctions[function.Name.Name] {
			f.function = function.Name.Name
			ast.Inspect(function.Body, f.visit)
		}
	}
	if err := json.NewEncoder(os.Stdout).Encode(f.edits); err != nil {
		log.Fatal(err)
	}
}

// compile parses a program and checks its types, which also finds unused variables and imports.
func (f *finder) compile(source string) (*ast.File, error) {
	file, err := parser.ParseFile(f.files, "framework.go", source, 0)
	if err != nil {
		return nil, err
	}
	checker := types.Config{Importer: f.packages}
	_, err = checker.Check("main", f.files, []*ast.File{file}, nil)
	return file, err
}

func (f *finder) visit(node ast.Node) bool {
	if isLogging(node) {
		return false
	}
	switch node := node.(type) {
	case *ast.BlockStmt:
		f.deleteEach(node.List)
	case *ast.CaseClause:
		f.deleteEach(node.Body)
	case *ast.CommClause:
		f.deleteEach(node.Body)
	case *ast.IfStmt:
		f.negate(node.Cond)
	case *ast.ForStmt:
		if node.Cond != nil {
			f.negate(node.Cond)
		}
	case *ast.SwitchStmt:
		if node.Tag == nil {
			f.negateCases(node)
		}
	}
	return true
}

func (f *finder) deleteEach(statements []ast.Stmt) {
	for _, statement := range statements {
		if isSimple(statement) && !isLogging(statement) {
			f.add("delete", statement, "")
		}
	}
}

func (f *finder) negateCases(choice *ast.SwitchStmt) {
	for _, clause := range choice.Body.List {
		for _, condition := range clause.(*ast.CaseClause).List {
			f.negate(condition)
		}
	}
}

func (f *finder) negate(condition ast.Expr) {
	start, end := f.spanOf(condition)
	f.add("negate", condition, "!("+f.source[start:end]+")")
}

func (f *finder) add(operator string, node ast.Node, replacement string) {
	start, end := f.spanOf(node)
	if _, err := f.compile(f.source[:start] + replacement + f.source[end:]); err == nil {
		f.edits = append(f.edits, edit{f.function, operator, start, end, replacement})
	}
}

func (f *finder) spanOf(node ast.Node) (start, end int) {
	return f.files.Position(node.Pos()).Offset, f.files.Position(node.End()).Offset
}

// isSimple tells whether a statement neither declares a name nor is a loop, a choice or a block.
func isSimple(statement ast.Stmt) bool {
	switch statement := statement.(type) {
	case *ast.AssignStmt:
		return statement.Tok != token.DEFINE
	case *ast.ExprStmt, *ast.IncDecStmt, *ast.SendStmt, *ast.ReturnStmt, *ast.BranchStmt,
		*ast.DeferStmt, *ast.GoStmt:
		return true
	}
	return false
}

// isLogging tells whether a node is a call that logs, or an if that has nothing else.
func isLogging(node ast.Node) bool {
	switch node := node.(type) {
	case *ast.IfStmt:
		return isLogging(node.Body) && (node.Else == nil || isLogging(node.Else))
	case *ast.BlockStmt:
		for _, statement := range node.List {
			if !isLogging(statement) {
				return false
			}
		}
		return true
	case *ast.ExprStmt:
		call, isCall := node.X.(*ast.CallExpr)
		if !isCall {
			return false
		}
		name := types.ExprString(call.Fun)
		return name == "log" || strings.HasPrefix(name, "fmt.Print") ||
			strings.HasPrefix(name, "fmt.Fprint")
	}
	return false
}
