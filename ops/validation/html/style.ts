// The style sheet of the report, for screens and for paper.

export const style = `
html { font: 15px/1.45 system-ui, sans-serif; color: #1b1f24; background: #fff; print-color-adjust: exact; }
main { max-width: 64rem; margin: 1.5rem auto; padding: 0 .5rem; overflow-wrap: anywhere; }
.ready, .passed, .confirmed { --ink: #11632f; --tint: #e3f4e8; }
.not-ready, .failed { --ink: #a51d16; --tint: #fde8e6; }
.limited, .incomplete, .inconclusive, .not-checked, .waived { --ink: #6b4a00; --tint: #fff2cf; }
.unanswered { --ink: #424a53; --tint: #eef0f3; }
header, .badge, .counts li { color: var(--ink); background: var(--tint); border-radius: 6px; }
header { padding: 1rem 1.5rem; border-left: .5rem solid; }
header p, h1 { margin: 0; }
h1 { font-size: 2.3rem; line-height: 1.25; }
h2 { margin: 1.6rem 0 .5rem; }
h2, h3 { break-after: avoid; }
h3 { margin: 1.4rem 0 .4rem; }
.part { margin-top: 3rem; border-bottom: 2px solid; }
.section { text-transform: capitalize; }
section { margin-bottom: 2.5rem; }
section p { margin: .3rem 0; }
a { color: #0b5cad; }
.counts, .boxes { list-style: none; padding: 0; margin: .6rem 0; }
.counts { display: flex; flex-wrap: wrap; gap: .6rem; }
.counts li { padding: .4rem 1rem; }
.counts b { font-size: 1.5rem; }
.boxes li { display: grid; grid-template-columns: 8rem 1fr; gap: .8rem; align-items: start; padding: .3rem 0; }
.boxes li, tr { border-bottom: 1px solid #dde1e6; }
.badge { padding: .1rem .5rem; font-size: .87rem; font-weight: 600; white-space: nowrap; }
.minor, code { color: #545d68; font-size: .87rem; }
.limits { margin: 0; }
.signature .minor { display: block; }
.signature { margin: .8rem 0; padding: .7rem 1.5rem; border: 1px solid; border-radius: 6px; }
table { width: 100%; border-collapse: collapse; table-layout: fixed; margin: .6rem 0; }
th, td { padding: .2rem .6rem .2rem 0; text-align: left; vertical-align: top; }
tbody th { font-weight: normal; }
.criteria th:nth-child(2) { width: 22%; }
.met { color: #11632f; }
.unmet { color: #a51d16; font-weight: bold; }
.configuration, pre { font: .8rem/1.4 ui-monospace, monospace; }
pre { white-space: pre-wrap; background: #f4f5f7; padding: .5rem .8rem; margin: .4rem 0; }
.charts { display: grid; grid-template-columns: repeat(auto-fill, minmax(min(22rem, 100%), 1fr)); gap: 0 1.5rem; }
figure { margin: .6rem 0; }
figcaption { font-weight: 600; }
svg { width: 100%; height: auto; }
figure, tr, li, pre { break-inside: avoid; }
@media screen and (prefers-color-scheme: dark) { html { filter: invert(.92) hue-rotate(180deg); } }
@page { margin: 16mm; }
@media print {
  html { font-size: 11.5px; }
  .part { break-before: page; margin-top: 0; }
  a { color: inherit; text-decoration: none; }
}
`;
