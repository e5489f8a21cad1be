// Draws the fields of parameters. They are filled in at render time, like the examples. Returns HTML.
import type { RunbookFacts } from '../../runner/index.ts';
import { siteLabels } from '../labels/site.ts';
import { useLabels, type Wording } from '../labels/translate.ts';
import { escapeHtml } from '../text/html.ts';
import { inlineCode } from '../text/inline-code.ts';

type Parameter = RunbookFacts['parameters'][number];

export function fieldsSlot(stepIds: readonly string[]): string {
  return `<div data-fields-of="${escapeHtml(stepIds.join(' '))}"></div>`;
}

export function fillFieldSlots(
  html: string,
  bySteps: ReadonlyMap<string, readonly Parameter[]>,
  wording: Wording,
): string {
  return html.replaceAll(/<div data-fields-of="([^"]+)"><\/div>/g, (_, ids: string) =>
    drawFields(
      ids.split(' ').flatMap((id) => bySteps.get(id) ?? []),
      wording,
    ),
  );
}

export function drawFields(parameters: readonly Parameter[], wording: Wording): string {
  return parameters.map((parameter) => drawField(parameter, wording)).join('');
}

/** The first sentence of the description is the label. A secret is set in the shell, so it has no input. */
function drawField(parameter: Parameter, wording: Wording): string {
  const { name, type, description } = parameter;
  const sentences = new Intl.Segmenter(wording.lang, { granularity: 'sentence' });
  const first = sentences.segment(description).containing(0)?.segment ?? description;
  const label = `<span class="value-name">${inlineCode(first.trim().replace(/\.$/, ''))} <var>${name}</var></span>`;
  const input =
    type === 'secret'
      ? ''
      : `<input name="${name}" placeholder="${escapeHtml(parameter.default || ' ')}" autocomplete="off" autocapitalize="off" spellcheck="false">`;
  const about = [description.slice(first.length), ...describeValues(parameter, wording)];
  return [
    `<div class="value not-content" data-field="${name}">`,
    input === '' ? label : `<label>${label}${input}</label>`,
    `<span class="value-about">${inlineCode(about.join(' ').trim())}</span>`,
    '<span class="value-refused" role="alert" hidden></span></div>',
  ].join('');
}

/** Returns sentences about the form of the value, its default and its example. */
function describeValues(parameter: Parameter, wording: Wording): readonly string[] {
  const t = useLabels(siteLabels, wording);
  const { type, choices, example, default: usual } = parameter;
  const sentences: string[] = [];
  if (choices) sentences.push(t('form.choices', { choices: choices.map(quote).join(', ') }));
  else if (type !== 'any' && type !== 'string' && type !== 'list')
    sentences.push(t(`form.${type}`));
  if (usual !== undefined)
    sentences.push(`${t('facts.default')} ${usual === '' ? t('facts.empty') : quote(usual)}.`);
  if (!choices && example !== '' && example !== usual)
    sentences.push(`${t('facts.example')} ${quote(example)}`);
  return sentences;
}

function quote(text: string): string {
  return `\`${text}\``;
}
