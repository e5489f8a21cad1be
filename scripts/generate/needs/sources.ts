// Follows names through the modules of ops/, and collects the operations and metrics that the code names on the way.
import { readFileSync } from 'node:fs';
import { dirname, resolve } from 'node:path';
import ts from 'typescript';
import { type Endpoint, endpoints } from '../../../cluster/contract.ts';
import { metricsIn, operationsAt } from './names.ts';

type Declaration = readonly [file: string, name: string];
type Module = {
  /** Functions, classes and constants at the top level. */
  readonly declared: ReadonlyMap<string, ts.Node>;
  readonly imported: ReadonlyMap<string, Declaration>;
};

/** Code that only judges answers, or that talks to a test cluster's supervisor, sends no request to a node. */
const silent = /\/(cluster\/contract|ops\/(client\/answers|testbed)\/|lab\/)|\.json$/;

export class Sources {
  readonly #modules = new Map<string, Module>();

  exports(file: string, name: string): boolean {
    const node = this.#read(file).declared.get(name);
    return node !== undefined && ts.isFunctionDeclaration(node) && /^export/.test(node.getText());
  }

  /** `commandLines`: the literal arguments with which the code runs other commands. */
  reachedFrom(entries: readonly Declaration[]) {
    const needs: string[] = [];
    const commandLines: string[] = [];
    const seen = new Set<ts.Node>();
    const follow = ([file, name]: Declaration): void => {
      if (silent.test(file)) return;
      const module = this.#read(file);
      const origin = module.imported.get(name);
      if (origin !== undefined) follow(origin);
      const declaration = module.declared.get(name);
      if (declaration === undefined || seen.has(declaration)) return;
      seen.add(declaration);
      const visit = (node: ts.Node): void => {
        if (ts.isTypeNode(node)) return;
        if (ts.isIdentifier(node) && !isPropertyName(node)) follow([file, node.text]);
        if (ts.isCallExpression(node) && /\bcommand$/.test(node.expression.getText()))
          commandLines.push(node.arguments.map((word) => textOf(word, module) ?? '?').join(' '));
        needs.push(...namedBy(node, module));
        node.forEachChild(visit);
      };
      visit(declaration);
    };
    entries.forEach(follow);
    return { needs, commandLines };
  }

  #read(file: string): Module {
    const module = this.#modules.get(file) ?? parseModule(file);
    this.#modules.set(file, module);
    return module;
  }
}

function parseModule(file: string): Module {
  const source = ts.createSourceFile(
    file,
    readFileSync(file, 'utf8'),
    ts.ScriptTarget.Latest,
    true,
  );
  const declared = new Map<string, ts.Node>();
  const imported = new Map<string, Declaration>();
  for (const node of source.statements) {
    if ((ts.isFunctionDeclaration(node) || ts.isClassDeclaration(node)) && node.name)
      declared.set(node.name.text, node);
    if (ts.isVariableStatement(node))
      for (const { name, initializer } of node.declarationList.declarations)
        if (initializer) declared.set(name.getText(), initializer);
    if (!ts.isImportDeclaration(node)) continue;
    const from = node.moduleSpecifier.getText().slice(1, -1);
    const bindings = node.importClause?.namedBindings;
    if (from.startsWith('.') && bindings && ts.isNamedImports(bindings))
      for (const { name, propertyName = name } of bindings.elements)
        imported.set(name.text, [resolve(dirname(file), from), propertyName.text]);
  }
  return { declared, imported };
}

function isPropertyName(node: ts.Identifier): boolean {
  const { parent } = node;
  return (
    (ts.isPropertyAccessExpression(parent) || ts.isPropertyAssignment(parent)) &&
    parent.name === node
  );
}

/** A request names its operation as a type argument, as in `get<'getBalance'>(…)`, or by its path. */
function namedBy(node: ts.Node, module: Module): readonly string[] {
  if (ts.isCallExpression(node)) {
    const types = node.typeArguments?.map((type) => type.getText()).join() ?? '';
    return Object.entries<Endpoint>(endpoints)
      .filter(([name]) => types.includes(`'${name}'`))
      .map(([, { method, path }]) => `${method} ${path}`);
  }
  const text = textOf(node, module);
  if (text === undefined) return [];
  const call = ts.isCallExpression(node.parent) ? node.parent : undefined;
  // A URL that is quoted for a shell is shown to a person, not requested.
  if (call?.expression.getText() === 'shlex.quote') return [];
  // The path of such a call is relative.
  if (call?.typeArguments?.[0]?.getText().startsWith("'")) return [];
  const whole = operationsAt(text.replace(/^:value(?=\/)/, ''));
  // An argument may be a path to which the function adds the usual prefix.
  const isRelative = whole.length === 0 && call !== undefined && text.startsWith('/');
  const all = isRelative ? operationsAt(`/api/v1/cluster${text}`) : whole;
  const isOrder = /\b(post|send)$/.test(call?.expression.getText() ?? '');
  const chosen = all.length === 1 ? all : all.filter((name) => name.startsWith('GET') !== isOrder);
  return [...chosen, ...metricsIn(text)];
}

/** The text of a literal. In a template, constants are filled in, and other values become `:value`. */
function textOf(node: ts.Node, module: Module): string | undefined {
  if (ts.isStringLiteralLike(node)) return node.text;
  if (!ts.isTemplateExpression(node)) return undefined;
  const spans = node.templateSpans.map(({ expression, literal }) => {
    const constant = module.declared.get(expression.getText());
    return `${(constant && textOf(constant, module)) ?? ':value'}${literal.text}`;
  });
  return `${node.head.text}${spans.join('')}`;
}
